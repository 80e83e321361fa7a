package org.personalcontainers.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.acme.Http01Solver.ChallengePreflightCheck;
import org.personalcontainers.acme.dns.DomainResolution;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;

class DomainRoutingCheckTest {
  private static final DomainName NAME = new DomainName("blog.example.org");
  private static final ChallengeToken TOKEN = new ChallengeToken("a-token-that-is-long-enough");
  private static final List<IpAddress> PRIVATE_NODES = List.of(new IpAddress("192.168.1.11"));
  private static final List<IpAddress> PUBLIC_NODES = List.of(new IpAddress("198.51.100.7"));

  private HttpServer server;
  private String responseBody = "key-authorization";
  private Duration timeout = Duration.ofMinutes(1);

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] body = responseBody.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  private DomainRoutingCheck.Result check(List<IpAddress> nodes, String... addresses) {
    TreeMap<ChallengeToken, String> keyAuthorizations = new TreeMap<>();
    keyAuthorizations.put(TOKEN, "key-authorization");
    ChallengePreflightCheck selfCheck =
        new ChallengePreflightCheck(probe(), keyAuthorizations, nodes, Duration.ZERO);
    List<InetAddress> all = Arrays.stream(addresses).map(InetAddress::ofLiteral).toList();
    return new DomainRoutingCheck(NAME, new DomainResolution.Resolved(new LinkedHashSet<>(all)))
        .run(selfCheck::mismatch, nodes);
  }

  private static String misrouting(DomainRoutingCheck.Result result) {
    return assertInstanceOf(DomainRoutingCheck.Result.Misrouted.class, result).problem();
  }

  @Test
  void passesIfDomainServesChallengeResponse() {
    assertEquals(new DomainRoutingCheck.Result.Reachable(), check(PRIVATE_NODES, "127.0.0.1"));
  }

  @Test
  void failsOnUnreachableAddressUnlessAnotherResponds() {
    String problem = misrouting(check(PRIVATE_NODES, "127.0.0.9"));
    assertTrue(problem.contains("resolves to 127.0.0.9, where nothing responds"), problem);
    assertInstanceOf(
        DomainRoutingCheck.Result.Inconclusive.class,
        check(PRIVATE_NODES, "127.0.0.1", "127.0.0.9"));
  }

  @Test
  void reportsStatusLineOfOtherServer() {
    responseBody = "wrong response";
    String problem = misrouting(check(PRIVATE_NODES, "127.0.0.1"));
    assertTrue(problem.contains("a different server responds: HTTP/1.1 200 OK"), problem);
  }

  /** 192.0.2.0/24 is unassigned (RFC 5737) and counts as public. */
  @Test
  void isInconclusiveForPublicAddressBehindNat() {
    timeout = Duration.ofSeconds(1);
    assertInstanceOf(
        DomainRoutingCheck.Result.Inconclusive.class, check(PRIVATE_NODES, "192.0.2.1"));
    assertTrue(misrouting(check(PUBLIC_NODES, "192.0.2.1")).contains("192.0.2.1"));
    assertInstanceOf(
        DomainRoutingCheck.Result.Inconclusive.class, check(PUBLIC_NODES, "2001:db8::1"));
  }

  @Test
  void failsIfDomainHasNoAddress() throws InterruptedException {
    Optional<String> problem =
        new DomainRoutingCheck(NAME, new DomainResolution.NoAddress()).problem(List.of());
    assertTrue(problem.orElse("").contains("blog.example.org has no address in DNS"));
    assertEquals(
        Optional.empty(),
        new DomainRoutingCheck(NAME, new DomainResolution.Unknown()).problem(List.of()));
  }

  private Optional<String> checkBeforeOrder(String node, String... addresses) {
    List<InetAddress> all = Arrays.stream(addresses).map(InetAddress::ofLiteral).toList();
    DomainResolution resolution = new DomainResolution.Resolved(new LinkedHashSet<>(all));
    return new DomainRoutingCheck(NAME, resolution)
        .findMisrouting(List.of(new IpAddress(node)), probe());
  }

  private ChallengeProbe probe() {
    return new ChallengeProbe(NAME, server.getAddress().getPort(), timeout);
  }

  @Test
  void recognizesIngressNodesBeforeOrderExists() throws IOException {
    assertEquals(Optional.empty(), checkBeforeOrder("127.0.0.1", "127.0.0.1"));
    assertEquals(Optional.empty(), checkBeforeOrder("127.0.0.9", "127.0.0.1"));
    String unreachable = checkBeforeOrder("127.0.0.1", "127.0.0.9").orElse("");
    assertTrue(unreachable.contains("resolves to 127.0.0.9, where nothing responds"), unreachable);
    int port = server.getAddress().getPort();
    HttpServer other = HttpServer.create(new InetSocketAddress("127.0.0.2", port), 0);
    other.start();
    String otherServer = checkBeforeOrder("127.0.0.1", "127.0.0.1", "127.0.0.2").orElse("");
    other.stop(0);
    assertTrue(
        otherServer.contains("resolves to 127.0.0.2, where a different server responds"),
        otherServer);
  }
}
