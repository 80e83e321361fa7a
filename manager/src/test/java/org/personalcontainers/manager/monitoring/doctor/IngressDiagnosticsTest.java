package org.personalcontainers.manager.monitoring.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.doctor.ClusterDoctor.IngressDiagnostics;

class IngressDiagnosticsTest {
  private static final NodeSpec PI1 = NodeSpec.of(new NodeName("pi1"), new IpAddress("127.0.0.1"));
  private static final NodeSpec PI2 = NodeSpec.of(new NodeName("pi2"), new IpAddress("127.0.0.2"));

  private HttpServer server;

  @BeforeEach
  void serveHttpOnFirstNode() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private IngressDiagnostics resolvingTo(String address) {
    return new IngressDiagnostics(
        server.getAddress().getPort(),
        1,
        _ -> address.isEmpty() ? List.of() : List.of(InetAddress.ofLiteral(address)));
  }

  @Test
  void namesPortThatDoesNotRespond() {
    IngressDiagnostics ingress = resolvingTo("");
    assertEquals(
        DiagnosticResult.Outcome.PASSED, ingress.checkNode(PI1, Optional.empty()).outcome());
    assertEquals(
        DiagnosticResult.Outcome.FAILED, ingress.checkNode(PI2, Optional.empty()).outcome());
    assertEquals(
        "The ingress does not respond on port 1.",
        ingress.checkNode(PI1, Optional.of("example.org")).message());
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.2, false, PASSED",
    "127.0.0.1, false, PASSED",
    "127.0.0.3, false, WARNING",
    "127.0.0.3, true, PASSED",
    "'', true, WARNING"
  })
  void acceptsRecordOfIngressNodeOrOfForwardingRouter(
      String address, boolean internal, DiagnosticResult.Outcome outcome) {
    assertEquals(
        outcome,
        resolvingTo(address)
            .checkDomain("example.org", internal, List.of(PI2.address()), Optional.empty())
            .outcome());
  }

  @ParameterizedTest
  @CsvSource({"''", "0.0.0.0"})
  void namesWhatToAllowIfResolverDropsPrivateAddress(String answer) {
    DiagnosticResult result =
        resolvingTo(answer)
            .checkDomain("app.home.duckdns.org", false, List.of(), Optional.of(PI2.address()));

    assertEquals(
        "In the router or the LAN's name server, add home.duckdns.org to the exceptions of the DNS"
            + " rebind protection. A new record can also need a few minutes.",
        result.remedy().orElseThrow());
  }
}
