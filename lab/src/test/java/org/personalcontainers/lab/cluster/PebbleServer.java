package org.personalcontainers.lab.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/**
 * A real Pebble ACME server in a container. Its host name is {@code pebble}, as in its certificate.
 */
public final class PebbleServer {
  static final String DIRECTORY = "https://pebble:14000/dir";

  private static final String IMAGE = "ghcr.io/letsencrypt/pebble";
  private static final String DNS_IMAGE = "ghcr.io/letsencrypt/pebble-challtestsrv";
  private static final String SETTINGS_FILE = "/pebble.json";

  private static final String SETTINGS =
      """
      {"pebble": {"listenAddress": "0.0.0.0:14000", "managementListenAddress": "0.0.0.0:15000",
       "certificate": "test/certs/localhost/cert.pem",
       "privateKey": "test/certs/localhost/key.pem",
       "httpPort": 80, "tlsPort": 443, "ocspResponderURL": "",
       "externalAccountBindingRequired": false, "retryAfter": {"authz": 1, "order": 1}}}
      """;

  private final ServiceContainers.Service container;
  private final String dnsAddress;

  /** The nodes that get the root certificate in /root/root.pem. */
  private final List<RealNode> clients;

  /** Disables authorization reuse, because Pebble otherwise decides it at random. */
  private PebbleServer(RealLab lab, String dnsAddress, List<RealNode> clients) {
    this.dnsAddress = dnsAddress;
    this.clients = clients;
    container = ServiceContainers.create(lab, IMAGE);
    container
        .withEnv(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_AUTHZREUSE", "0"))
        .withCopyToContainer(Transferable.of(SETTINGS), SETTINGS_FILE)
        .withCommand("-config", SETTINGS_FILE, "-dnsserver", dnsAddress + ":53")
        .waitingFor(Wait.forLogMessage(".*ACME directory available.*", 1))
        .start();
    lab.nodes().forEach(node -> node.shell("echo " + address() + " pebble >> /etc/hosts"));
    awaitRoot();
  }

  /**
   * Starts Pebble with a DNS server that resolves every name to the target. All nodes use that DNS
   * server.
   */
  public static PebbleServer start(RealLab lab, RealNode client, RealNode target) {
    ServiceContainers.Service dns = ServiceContainers.create(lab, DNS_IMAGE);
    dns.withCommand(
            "-dns01=:53",
            "-defaultIPv4=" + target.address(),
            "-defaultIPv6=",
            "-http01=",
            "-https01=",
            "-tlsalpn01=")
        .waitingFor(Wait.forLogMessage(".*Starting management server.*", 1))
        .start();
    lab.nodes()
        .forEach(node -> node.shell("echo nameserver " + dns.address() + " > /etc/resolv.conf"));
    return new PebbleServer(lab, dns.address(), List.of(client));
  }

  /** Starts Pebble with an existing DNS server. */
  static PebbleServer startWithDns(RealLab lab, KnotServer dns, RealNode... clients) {
    return new PebbleServer(lab, dns.address(), List.of(clients));
  }

  String address() {
    return container.address();
  }

  String logs() {
    return container.getLogs();
  }

  /** Returns the CA of Pebble's own HTTPS certificate, in PEM. */
  String ca() {
    return container.copyFileFromContainer(
        "/test/certs/pebble.minica.pem",
        pem -> new String(pem.readAllBytes(), StandardCharsets.US_ASCII));
  }

  private void awaitRoot() {
    String url = "https://" + address() + ":15000/roots/0";
    for (RealNode client : clients) {
      Await.until(
          Duration.ofMinutes(1),
          "Pebble to start",
          () -> client.run("curl", "-skf", "-m", "5", "-o", "/root/root.pem", url).ok());
    }
  }

  /** Returns the ingress section of a cluster.yml that uses this server. */
  public String ingressSection() {
    return "ingress:\n" + ingressSettings();
  }

  /** Returns the settings below {@code ingress:} that select this server. */
  String ingressSettings() {
    return "  email: me@lab.test\n  acme: " + DIRECTORY + "\n  ca: |\n" + ca().strip().indent(4);
  }

  /** Resolves every name to the given address. Does not work with Knot. */
  void resolveAllTo(String address) {
    CommandResult output =
        clients
            .getFirst()
            .run(
                "curl",
                "-sf",
                "-d",
                "{\"ip\":\"" + address + "\"}",
                "http://" + dnsAddress + ":8055/set-default-ipv4");
    if (!output.ok()) {
      throw new AssertionError(output.toString());
    }
  }

  /**
   * Sets the validity of new certificates. The restart creates a new root certificate and loses all
   * accounts.
   */
  void setValidity(Duration validity) {
    String setting = "\"certificateValidityPeriod\": " + validity.toSeconds() + ", ";
    container.copyFileToContainer(
        Transferable.of(SETTINGS.replace("\"httpPort\"", setting + "\"httpPort\"")), SETTINGS_FILE);
    stop();
    restart();
  }

  void stop() {
    container.stopProcess();
  }

  /** Starts the stopped server again. */
  void restart() {
    container.startProcess();
    awaitRoot();
  }
}
