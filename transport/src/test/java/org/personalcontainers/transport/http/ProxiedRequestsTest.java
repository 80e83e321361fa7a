package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TestCluster;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Requests from the ingress, which has a client certificate and sets X-Forwarded-For. */
@Timeout(120)
class ProxiedRequestsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Map<String, String> FORWARDED =
      Map.of("X-Forwarded-For", "198.51.100.1, 192.0.2.7");

  private final TestCluster cluster = new TestCluster("c-1");
  private final TlsIdentity ingress = cluster.member(CertificateRole.INGRESS, "ingress");
  private final List<BoundedHttpClient> clients = new ArrayList<>();
  private final HandshakeRateLimiter handshakes =
      new HandshakeRateLimiter(
          () -> 0,
          _ -> {
            throw new InterruptedException("no handshake tokens are left");
          });
  private BoundedHttpServer server;

  private record EchoHandler(KeyFingerprint proxy) implements RequestHandler {
    @Override
    public ServerResponse handle(ServerRequest request) {
      return ServerResponse.text(
          200, request.origin().orElseThrow().getHostAddress() + " " + request.peer().describe());
    }

    @Override
    public boolean isProxy(KeyFingerprint key) {
      return key.equals(proxy);
    }
  }

  @BeforeEach
  void start() throws IOException {
    ClusterTls tls = cluster.tls(CertificateRole.MANAGER, "pi1");
    server =
        BoundedHttpServer.tls(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            () -> tls,
            new ServerLimits(8, 2, 1024, 0, 0, 0, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT),
            RemotePeer::isNodeOrLocalUser,
            handshakes,
            new EchoHandler(ingress.fingerprint()));
  }

  @AfterEach
  void stop() throws IOException {
    clients.forEach(BoundedHttpClient::close);
    server.close();
  }

  /** Opens a new connection and leaves it open. */
  private ClientResponse get(TlsIdentity identity, String path, Map<String, String> headers)
      throws IOException {
    BoundedHttpClient client =
        BoundedHttpClient.tls(
            server.address(), () -> ClusterTls.of(identity), new ExpectedPeer.AnyKey());
    clients.add(client);
    return client.call("GET", path, headers, new byte[0], TIMEOUT);
  }

  private String caller(TlsIdentity identity) throws IOException {
    return new String(get(identity, "/", FORWARDED).body(), StandardCharsets.UTF_8);
  }

  @Test
  void takesLastForwardedAddressAndKeepsIngressAnonymous() throws IOException {
    assertEquals("192.0.2.7 a peer without a certificate", caller(ingress));
  }

  @Test
  void ignoresHeaderFromOtherPeersAndFromFormerKey() throws IOException {
    assertEquals("127.0.0.1 agent pi2", caller(cluster.member(CertificateRole.AGENT, "pi2")));
    assertEquals(
        "127.0.0.1 a peer without a certificate",
        caller(cluster.member(CertificateRole.INGRESS, "ingress")));
  }

  @Test
  void answersOnlyHealthChecksOfIngressItself() throws IOException {
    assertEquals(204, get(ingress, UiRoute.HEALTH_PATH, Map.of()).status());
    assertEquals(200, get(ingress, UiRoute.HEALTH_PATH, FORWARDED).status());
  }

  @Test
  void ingressDoesNotUseUpLimitsOfItsNode() throws IOException {
    for (int i = 1; i < RateLimitFilter.PER_ADDRESS.burst(); i++) {
      handshakes.await(InetAddress.getLoopbackAddress());
    }
    for (int i = 0; i < 3; i++) {
      assertEquals(204, get(ingress, UiRoute.HEALTH_PATH, Map.of()).status());
    }
    assertEquals("127.0.0.1 manager pi2", caller(cluster.member(CertificateRole.MANAGER, "pi2")));
  }
}
