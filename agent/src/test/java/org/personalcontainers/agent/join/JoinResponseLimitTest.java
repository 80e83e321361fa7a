package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/** An unauthenticated server could send more data than fits into the agent's heap. */
class JoinResponseLimitTest {
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ClusterTls tls = ClusterTls.of(TlsIdentity.selfSigned("pi1"));

  @Test
  void rejectsOversizedResponse() throws IOException {
    byte[] oversized = new byte[64 * 1024 + 1];
    TlsJoinConnector connector = new TlsJoinConnector(() -> tls, Optional.empty());
    try (BoundedHttpServer server =
            BoundedHttpServer.tls(
                ANY, () -> tls, ServerLimits.forDaemon(), _ -> ServerResponse.json(oversized));
        JoinConnection connection =
            connector.connect(new AgentAddress("127.0.0.1", server.address().getPort()))) {
      IOException error =
          assertThrows(IOException.class, () -> connection.hello(JoinRateLimitTest.HELLO, TIMEOUT));
      assertTrue(error.toString().contains("larger than 65536 bytes"), error.toString());
    }
  }
}
