package org.personalcontainers.manager.workload.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.workload.gate.IngressCheck.Health;
import org.personalcontainers.transport.http.HttpProbe;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

class IngressCheckTest {
  private static final String HOST = "Host(`shop.example.org`)";
  private static final String PATH = "healthcheck.path: /healthz";

  private static List<IngressCheck> checks(String rule, String setting, boolean isApp) {
    String text =
        """
        services:
          app:
            image: shop
            deploy:
              labels:
                traefik.enable: "true"
                traefik.http.routers.shop.rule: "%s"
                traefik.http.services.shop.loadbalancer.%s
        """
            .formatted(rule, setting);
    return switch (ComposeYaml.parse("app", text, VariableValues.NONE)) {
      case ComposeParseResult.Parsed(var file, var _) -> IngressCheck.of(file, isApp);
      case ComposeParseResult.Invalid(var problems) -> throw new AssertionError(problems);
    };
  }

  /** Each status comes from another node. */
  private static Health health(String setting, int... statuses) {
    Map<NodeSpec, Integer> nodes = new HashMap<>();
    for (int status : statuses) {
      nodes.put(NodeSpec.of(new NodeName("pi" + nodes.size()), IpAddress.UNSPECIFIED), status);
    }
    return checks(HOST, setting, true)
        .getFirst()
        .run(
            (node, _, _) -> OptionalInt.of(nodes.getOrDefault(node, 0)),
            List.copyOf(nodes.keySet()))
        .health();
  }

  /** An unrelated web server can use the port on a node. */
  @Test
  void ignoresServerThatDoesNotKnowHost() {
    assertEquals(Health.UNKNOWN, health(PATH, 404));
    assertEquals(Health.UNHEALTHY, health(PATH, 404, 500));
    assertEquals(Health.HEALTHY, health(PATH, 404, HttpProbe.NO_RESPONSE, 204));
  }

  @Test
  void appWithoutHealthPathFailsOnlyWithBadGateway() {
    for (int status : List.of(200, 401, 404, 500)) {
      assertEquals(Health.HEALTHY, health("server.port: '81'", status));
    }
    assertEquals(Health.UNHEALTHY, health("server.port: '81'", 502));
  }

  @Test
  void skipsServicesWhoseHealthCannotBeRequested() {
    assertEquals(List.of(), checks(HOST + " && PathPrefix(`/api`)", PATH, true));
    assertEquals(List.of(), checks(HOST, "server.port: '81'", false));
  }

  @Test
  void probeSendsHostAndAcceptsUnknownCertificate() throws IOException {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(ClusterTls.of(TlsIdentity.selfSigned("other")).forOneConnection()));
    server.createContext(
        "/healthz",
        exchange -> {
          boolean isShop = "shop.example.org".equals(exchange.getRequestHeaders().getFirst("Host"));
          exchange.sendResponseHeaders(isShop ? 503 : 404, -1);
          exchange.close();
        });
    server.start();
    try {
      assertEquals(
          OptionalInt.of(503),
          new HttpProbe(server.getAddress(), "shop.example.org", "/healthz").probe());
    } finally {
      server.stop(0);
    }
  }
}
