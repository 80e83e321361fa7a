package org.personalcontainers.lab.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Serves the published update API of DuckDNS for one name, and writes the records to a real name
 * server. The lab cannot reach the real service, so the two have not been compared.
 */
final class DuckDnsStandIn implements AutoCloseable {
  static final String DOMAIN = "myhome.duckdns.org";
  static final String TOKEN = "064a0540-864c-4f0f-8bf5-23857452b0c1";

  /** DuckDNS gives a new name the address from which it was registered. */
  static final String FIRST_ADDRESS = "203.0.113.7";

  private static final String PASSWORD = "changeit";

  /** Creates the server's key, and adds its certificate to the trust store of the node's Java. */
  private static final String CREATE_KEY =
      """
      cd /root
      [ -e duckdns.p12 ] || keytool -genkeypair -keyalg EC -alias duckdns -dname CN=www.duckdns.org \
          -ext san=dns:www.duckdns.org -keystore duckdns.p12 -storepass changeit
      keytool -exportcert -alias duckdns -keystore duckdns.p12 -storepass changeit |
          keytool -importcert -noprompt -alias duckdns -cacerts -storepass changeit
      sync -f /
      """;

  private final KnotServer dns;
  private final PebbleServer pebble;
  private final HttpsServer server;

  /** Also starts Pebble. All nodes use the name server, and get Pebble's root certificate. */
  DuckDnsStandIn(RealLab lab) throws IOException, GeneralSecurityException {
    List<RealNode> nodes = lab.nodes();
    String host = nodes.getFirst().address().replaceFirst("[0-9]+$", "1");
    dns = KnotServer.start(lab, "duckdns.org", host);
    set("A", FIRST_ADDRESS);
    Path key = nodes.getFirst().hostPath("/root/duckdns.p12");
    for (RealNode node : nodes) {
      if (Files.exists(key)) {
        Files.write(node.hostPath("/root/duckdns.p12"), Files.readAllBytes(key));
      }
      node.output("sh", "-ec", CREATE_KEY);
      dns.useAsResolverOn(node);
    }
    pebble = PebbleServer.startWithDns(lab, dns, nodes.toArray(RealNode[]::new));
    server = HttpsServer.create(new InetSocketAddress(host, 443), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls(key)));
    server.createContext("/update", this::update);
    server.start();
  }

  private static SSLContext tls(Path key) throws IOException, GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(key.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    return tls;
  }

  /** Makes the cluster order its certificates from Pebble. It sets no email address. */
  void replaceLetsEncrypt(RealNode node) {
    node.output(
        "sh",
        "-c",
        "printf %s \"$1\" > /root/acme; pcctl cluster show --output yaml"
            + " | sed -e '/^  acme: /d' -e '/^ingress:$/r /root/acme' | pcctl cluster apply --yes --file -",
        "sh",
        pebble.ingressSettings().replaceFirst("  email: .*\n", ""));
  }

  KnotServer dns() {
    return dns;
  }

  private void update(HttpExchange exchange) throws IOException {
    Map<String, String> query =
        Arrays.stream(exchange.getRequestURI().getQuery().split("&", -1))
            .map(pair -> pair.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    boolean isAccepted = TOKEN.equals(query.get("token")) && "myhome".equals(query.get("domains"));
    if (isAccepted) {
      String value =
          query.containsKey("txt")
              ? query.get("txt")
              : query.getOrDefault("ip", exchange.getRemoteAddress().getHostString());
      set(query.containsKey("txt") ? "TXT" : "A", "true".equals(query.get("clear")) ? "" : value);
    }
    exchange.sendResponseHeaders(200, 2);
    exchange.getResponseBody().write((isAccepted ? "OK" : "KO").getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }

  /** The name and all names below it have the same record. */
  void set(String type, String value) {
    // The quotes keep a text that starts with a hyphen from being read as an option.
    String data = type.equals("TXT") && !value.isEmpty() ? '"' + value + '"' : value;
    List.of(DOMAIN, "*." + DOMAIN).forEach(name -> dns.set(name, type, data));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
