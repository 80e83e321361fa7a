package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.junit.jupiter.api.Test;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TestCluster;

/** Tests the client's memory use for large responses. */
class LargeResponseTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final int LARGE = 16 << 20;

  private final ClusterTls agent = new TestCluster("c-1").tls(CertificateRole.AGENT, "pi1");

  @Test
  void rejectsResponseOverLimit() throws IOException {
    try (BoundedHttpServer server =
            BoundedHttpServer.tls(
                ANY,
                () -> agent,
                ServerLimits.forDaemon(),
                request -> ServerResponse.json(request.body()));
        BoundedHttpClient client =
            BoundedHttpClient.tls(server.address(), () -> agent, new ExpectedPeer.AnyKey(), 1000)) {
      assertEquals(1000, client.call("POST", "/", new byte[1000], TIMEOUT).body().length);
      NoResponseException failure =
          assertThrows(
              NoResponseException.class, () -> client.call("POST", "/", new byte[1001], TIMEOUT));
      assertTrue(failure.toString().contains("larger than 1000 bytes"), failure.toString());
    }
  }

  @Test
  void allocatesLittleMoreThanResponseSize() throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (SocketChannel unused = SocketChannel.open()) {
      StreamedResponse response =
          new StreamedResponse(
              unused, new BasicHttpResponse(200), new ByteArrayInputStream(new byte[LARGE]), LARGE);
      long before = threads.getCurrentThreadAllocatedBytes();
      assertEquals(LARGE, response.readAll(LARGE).body().length);
      long allocated = threads.getCurrentThreadAllocatedBytes() - before;
      assertTrue(allocated < 1.5 * LARGE, allocated + " bytes");
    }
  }
}
