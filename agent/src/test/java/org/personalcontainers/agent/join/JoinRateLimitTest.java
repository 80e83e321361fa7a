package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RateLimitFilter;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.Nonce;

/** Tests rate limiting by source address over a real connection. */
class JoinRateLimitTest {
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final JoinHello HELLO =
      new JoinHello(
          FakeJoinNetwork.HOME,
          FakeJoinNetwork.KEY.id(),
          new JoiningNode(new NodeName("pi4"), new IpAddress("192.168.1.14"), "m4"),
          Nonce.generate(new Random(1)));

  private final ClusterTls tls = ClusterTls.of(TlsIdentity.selfSigned("pi1"));

  private AgentAddress contactOf(BoundedHttpServer server) {
    return new AgentAddress("127.0.0.1", server.address().getPort());
  }

  @Test
  void returnsRetryAfterWhenLimitIsExceeded() throws IOException {
    RateLimitFilter rateLimiter = new RateLimitFilter(() -> 0, time -> {});
    BoundedHttpServer server =
        BoundedHttpServer.tls(
            ANY,
            () -> tls,
            ServerLimits.forDaemon(),
            rateLimiter.wrap(request -> ServerResponse.text(400, "invalid join request")));
    TlsJoinConnector connector = new TlsJoinConnector(() -> tls, Optional.empty());
    try (server;
        JoinConnection connection = connector.connect(contactOf(server))) {
      for (int i = 0; i < RateLimitFilter.PER_ADDRESS.burst(); i++) {
        IOException error =
            assertThrows(IOException.class, () -> connection.hello(HELLO, TIMEOUT), "request " + i);
        assertEquals("the join server returned status 400", error.getMessage());
      }
      JoinRateLimitedException limited =
          assertThrows(JoinRateLimitedException.class, () -> connection.hello(HELLO, TIMEOUT));
      assertEquals(Duration.ofSeconds(1), limited.retryAfter());
    }
  }
}
