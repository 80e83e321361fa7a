package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealNode;

/** Sends requests with a token to the web UI's name, and keeps cookies like a browser. */
public final class UiRouteClient {
  public static final String HOST = "cluster.lab.test";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final RealNode client;
  private final RealNode ingress;
  private final String token;

  /** The client node must have Pebble's root certificate. */
  public UiRouteClient(RealNode client, RealNode ingress) {
    this.client = client;
    this.ingress = ingress;
    client.shell("pcctl user add browser --role viewer");
    token =
        client.shell("pcctl token create --user browser | sed -n 's/.*PCCTL_TOKEN=//p'").strip();
  }

  /** Returns the response with its headers, or nothing if the certificate is not valid. */
  public String curl(String path, String options) {
    return client.shell(
        ("curl -si -m 10 --cacert /root/root.pem -b /root/cookies -c /root/cookies --resolve %1$s:443:%2$s"
                + " -H 'Authorization: Bearer '%3$s %4$s https://%1$s%5$s || true")
            .formatted(HOST, ingress.address(), token, options, path));
  }

  public void awaitWhoami(String options, String expected) {
    Await.until(
        TIMEOUT,
        "a response with " + expected,
        () -> curl("/v1/whoami", options).contains(expected));
  }

  public void awaitServed(String options) {
    awaitWhoami(options, "\"name\":\"browser\"");
  }

  /** Returns the cookie that selects the manager. */
  public String managerCookie() {
    return client.shell("awk '/pc-manager/ { print $NF }' /root/cookies");
  }

  /** Checks the headers, the client's address and a stream. */
  public void assertProxiesRequests() {
    String response = curl("/v1/whoami", "-H 'X-Forwarded-For: 192.0.2.1'");
    assertTrue(response.contains("\"origin\":\"" + client.address() + "\""), response);
    assertTrue(response.contains("strict-transport-security: max-age=15552000"), response);
    String anonymous =
        client.shell(
            "curl -ski --resolve %1$s:443:%2$s https://%1$s/v1/whoami"
                .formatted(HOST, ingress.address()));
    assertTrue(anonymous.startsWith("HTTP/2 401"), anonymous);

    // The stream stays open, so a proxy that buffers it sends nothing before curl's timeout.
    String stream = curl("/v1/events/stream?after=0", "-N -m 4");
    assertTrue(stream.contains("data:"), stream);
  }
}
