package org.personalcontainers.transport.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TestCluster;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Attacks by unauthenticated clients on a public TLS port. */
@Timeout(120)
class TlsServerAbuseTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(400);
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final TestCluster cluster = new TestCluster("c-1");
  private final ClusterTls agent = cluster.tls(CertificateRole.AGENT, "pi1");
  private final ClusterTls manager = cluster.tls(CertificateRole.MANAGER, "pi2");
  private final ClusterTls unauthenticated = ClusterTls.of(TlsIdentity.selfSigned("pi9"));

  private BoundedHttpServer server(Duration handshakeTimeout, Duration requestTimeout)
      throws IOException {
    ServerLimits limits =
        new ServerLimits(
            12, 6, 1024, 4096, 1024, 8192, handshakeTimeout, LONG, requestTimeout, LONG);
    return BoundedHttpServer.tls(
        ANY, () -> agent, limits, received -> ServerResponse.json(received.body()));
  }

  private static Socket plain(BoundedHttpServer server) throws IOException {
    return plain(server, ANY.getAddress());
  }

  /** All of 127.0.0.0/8 is local, and the server counts each address separately. */
  private static Socket plain(BoundedHttpServer server, InetAddress from) throws IOException {
    Socket socket = new Socket(server.address().getAddress(), server.address().getPort(), from, 0);
    socket.setSoTimeout(60_000);
    return socket;
  }

  /** Sends the first byte of a handshake and disconnects. */
  private static void startHandshake(BoundedHttpServer server, InetAddress from)
      throws IOException {
    try (Socket socket = plain(server, from)) {
      socket.getOutputStream().write(0x16);
    }
  }

  private void assertStillServesMembers(BoundedHttpServer server) {
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(
            server.address(),
            () -> manager,
            new ExpectedPeer.Member(CertificateRole.AGENT, "pi1"))) {
      RawClient.assertStillServes(client, new byte[4096]);
    }
  }

  private static boolean isClosed(Socket socket) {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketTimeoutException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void rejectsRandomBytes() throws IOException {
    Random random = new Random(4711);
    try (BoundedHttpServer server = server(LONG, LONG)) {
      for (int i = 0; i < 100; i++) {
        byte[] noise = new byte[1 + random.nextInt(3000)];
        random.nextBytes(noise);
        // A single address would be rate-limited.
        try (Socket socket = plain(server, InetAddress.ofLiteral("127.0.0." + (7 + i % 2)))) {
          socket.getOutputStream().write(noise);
          socket.shutdownOutput();
          socket.getInputStream().readAllBytes();
        } catch (IOException e) {
          // Most likely a connection reset.
        }
      }
      RawClient.eventually("all connections are closed", () -> server.connections() == 0);
      assertStillServesMembers(server);
    }
  }

  /** The TLS supplier is called only when a handshake starts. */
  @Test
  void delaysHandshakesOverRateLimit() throws IOException {
    AtomicInteger started = new AtomicInteger();
    AtomicInteger waiting = new AtomicInteger();
    HandshakeRateLimiter handshakes =
        new HandshakeRateLimiter(
            () -> 0,
            _ -> {
              waiting.incrementAndGet();
              new CountDownLatch(1).await();
            });
    Supplier<ClusterTls> tls =
        () -> {
          started.incrementAndGet();
          return agent;
        };
    int max = RateLimitFilter.PER_ADDRESS.burst();
    try (BoundedHttpServer server =
        BoundedHttpServer.tls(
            ANY,
            tls,
            ServerLimits.forDaemon(),
            RemotePeer::isNodeOrLocalUser,
            handshakes,
            _ -> ServerResponse.noContent())) {
      for (int i = 1; i <= max; i++) {
        int expected = i;
        startHandshake(server, ANY.getAddress());
        RawClient.eventually(
            "the connection is closed",
            () -> started.get() == expected && server.connections() == 0);
      }
      startHandshake(server, ANY.getAddress());
      RawClient.eventually("the next handshake waits", () -> waiting.get() == 1);
      assertEquals(max, started.get());
      startHandshake(server, InetAddress.ofLiteral("127.0.0.9"));
      RawClient.eventually("another address is not delayed", () -> started.get() == max + 1);
    }
  }

  /** Otherwise a few closed connections would hold all slots of their address while they wait. */
  @Test
  void doesNotRateLimitClientThatSendsNothing() throws IOException {
    AtomicLong waited = new AtomicLong();
    HandshakeRateLimiter handshakes =
        new HandshakeRateLimiter(waited::get, time -> waited.addAndGet(time.toNanos()));
    for (int i = 0; i < RateLimitFilter.PER_ADDRESS.burst(); i++) {
      handshakes.await(ANY.getAddress());
    }
    try (BoundedHttpServer server =
            BoundedHttpServer.tls(
                ANY,
                () -> agent,
                ServerLimits.forDaemon(),
                RemotePeer::isNodeOrLocalUser,
                handshakes,
                _ -> ServerResponse.noContent());
        Socket client = plain(server)) {
      client.shutdownOutput();
      assertTrue(isClosed(client));
      assertEquals(0, waited.get());
    }
  }

  @Test
  void timesOutIncompleteHandshake() throws IOException {
    // Long enough for a legitimate handshake on a busy machine.
    try (BoundedHttpServer server = server(Duration.ofSeconds(4), LONG);
        Socket idle = plain(server);
        Socket half = plain(server)) {
      half.getOutputStream().write(new byte[] {0x16, 3, 1, 0x10, 0, 1, 0, 0x0f});
      assertTrue(isClosed(idle));
      assertTrue(isClosed(half));
      RawClient.eventually("both connections are closed", () -> server.connections() == 0);
      assertStillServesMembers(server);
    }
  }

  /** The client completes the handshake and then sends one byte every 20 ms. */
  @Test
  void timesOutSlowRequest() throws IOException {
    try (BoundedHttpServer server = server(LONG, SHORT);
        SSLSocket slowClient = handshake(server, unauthenticated, ANY.getAddress())) {
      slowClient.setSoTimeout(20);
      int sent = 0;
      slowClient.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(US_ASCII));
      while (!isClosed(slowClient) && sent < 2_000 && sendByte(slowClient)) {
        sent++;
      }
      assertTrue(sent < 1_000, sent + " bytes");
      RawClient.eventually("the connection is closed", () -> server.connections() == 0);
      assertStillServesMembers(server);
    }
  }

  private static boolean sendByte(Socket socket) {
    try {
      socket.getOutputStream().write('a');
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static SSLSocket handshake(BoundedHttpServer server, ClusterTls tls, InetAddress from)
      throws IOException {
    SSLSocket socket =
        (SSLSocket)
            tls.forOneConnection()
                .getSocketFactory()
                .createSocket(server.address().getAddress(), server.address().getPort(), from, 0);
    socket.startHandshake();
    return socket;
  }

  @Test
  void limitsConnectionsPerAddress() throws IOException {
    List<Socket> clients = new ArrayList<>();
    try (BoundedHttpServer server = server(LONG, LONG)) {
      for (int i = 0; i < 6; i++) {
        clients.add(plain(server));
      }
      RawClient.eventually("six clients are connected", () -> server.connections() == 6);
      long before = RefusalLog.PROCESS.count(RefusalLog.Reason.CONNECTION_LIMIT);
      try (Socket seventh = plain(server)) {
        assertTrue(isClosed(seventh));
        assertTrue(RefusalLog.PROCESS.count(RefusalLog.Reason.CONNECTION_LIMIT) > before);
      }
      for (Socket socket : clients) {
        socket.close();
      }
      RawClient.eventually("all connections are closed", () -> server.connections() == 0);
      assertStillServesMembers(server);
    }
  }

  /** Fails while the evicted connection is still closing, which can happen on a busy machine. */
  private boolean isAccepted(BoundedHttpServer server, InetAddress from, List<Socket> clients) {
    try {
      clients.add(handshake(server, unauthenticated, from));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Members are never evicted. The oldest unauthenticated connection of the busiest address is. */
  @Test
  void evictsFromBusiestAddress() throws IOException {
    List<Socket> clients = new ArrayList<>();
    try (BoundedHttpServer server = server(LONG, LONG);
        BoundedHttpClient early =
            BoundedHttpClient.tls(
                server.address(),
                () -> manager,
                new ExpectedPeer.Member(CertificateRole.AGENT, "pi1"))) {
      assertEquals(200, early.call("POST", "/", new byte[1], LONG).status());
      for (int i = 0; i < 11; i++) {
        clients.add(plain(server, InetAddress.getByName("127.0.0." + (7 + i % 2))));
      }
      InetAddress quieter = InetAddress.ofLiteral("127.0.0.8");
      RawClient.eventually(
          "the twelfth client is connected", () -> isAccepted(server, quieter, clients));
      assertTrue(isClosed(clients.get(0)), "the twelfth client must evict from the busier address");
      assertStillServesMembers(server);
      assertTrue(
          isClosed(clients.get(1)), "a member must evict from the address that is now busier");
      assertEquals(200, early.call("POST", "/", new byte[1], LONG).status());
      for (Socket socket : clients) {
        socket.close();
      }
    }
  }

  @Test
  void evictsAnonymousConnectionBeforeOlderOneWithToken() throws IOException {
    RequestHandler trustsAll =
        new RateLimitFilter(() -> 0, _ -> {}).wrap(_ -> ServerResponse.noContent(), _ -> true);
    ServerLimits limits = new ServerLimits(2, 2, 1024, 4096, 1024, 8192, LONG, LONG, LONG, LONG);
    try (BoundedHttpServer server = BoundedHttpServer.tls(ANY, () -> agent, limits, trustsAll);
        BoundedHttpClient browser =
            BoundedHttpClient.tls(
                server.address(), () -> unauthenticated, new ExpectedPeer.AnyKey())) {
      assertEquals(204, browser.get("/", LONG).status());
      try (Socket anonymous = plain(server, InetAddress.ofLiteral("127.0.0.7"));
          Socket _ = plain(server, InetAddress.ofLiteral("127.0.0.8"))) {
        anonymous.setSoTimeout(20_000);
        assertTrue(isClosed(anonymous));
      }
    }
  }

  @Test
  void appliesLowerBodyLimitToUnauthenticatedClients() throws IOException {
    try (BoundedHttpServer server = server(LONG, LONG);
        BoundedHttpClient client =
            BoundedHttpClient.tls(
                server.address(), () -> unauthenticated, new ExpectedPeer.AnyKey())) {
      assertEquals(200, client.call("POST", "/", new byte[1024], LONG).status());
      assertEquals(413, client.call("POST", "/", new byte[1025], LONG).status());
      assertEquals(413, client.call("POST", "/", new byte[300 * 1024], LONG).status());
      assertStillServesMembers(server);
    }
  }

  @Test
  void userCertificateGetsNoMemberLimitsByDefault() throws IOException {
    ClusterTls user = cluster.tls(CertificateRole.USER, "anna");
    List<Socket> clients = new ArrayList<>();
    try (BoundedHttpServer server = server(LONG, LONG)) {
      for (int i = 0; i < 12; i++) {
        Socket client = handshake(server, user, InetAddress.ofLiteral("127.0.0." + (7 + i % 2)));
        clients.add(client);
        // The response shows that the server has identified the peer.
        client.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
        assertEquals('H', client.getInputStream().read());
      }
      assertStillServesMembers(server);
      for (Socket socket : clients) {
        socket.close();
      }
      assertEquals(413, post(server, user, 1025));
    }
  }

  @Test
  void asksPredicateWhetherPeerIsMember() throws IOException {
    ServerLimits limits = ServerLimits.forDaemon();
    ClusterTls user = cluster.tls(CertificateRole.USER, "anna");
    try (BoundedHttpServer server =
        BoundedHttpServer.tls(
            ANY, () -> agent, limits, _ -> true, _ -> ServerResponse.noContent())) {
      assertEquals(204, post(server, user, limits.unauthenticatedBodyBytes() + 1));
    }
  }

  @Test
  void acceptsLargeBodyIfRequestIsExemptFromRateLimit() throws IOException {
    ServerLimits limits = ServerLimits.forDaemon();
    ClusterTls user = cluster.tls(CertificateRole.USER, "anna");
    List<Integer> checkedBodies = new CopyOnWriteArrayList<>();
    RequestHandler handler =
        new RateLimitFilter(System::nanoTime, Thread::sleep)
            .wrap(
                _ -> ServerResponse.noContent(),
                request -> checkedBodies.add(request.body().length));
    try (BoundedHttpServer server = BoundedHttpServer.tls(ANY, () -> agent, limits, handler)) {
      assertEquals(204, post(server, user, limits.unauthenticatedBodyBytes() + 1));
      assertEquals(0, checkedBodies.getFirst(), "the request is checked before its body is read");
    }
  }

  private static int post(BoundedHttpServer server, ClusterTls tls, int bytes) throws IOException {
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(server.address(), () -> tls, new ExpectedPeer.AnyKey())) {
      return client.call("POST", "/", new byte[bytes], LONG).status();
    }
  }

  @Test
  void timesOutOnUnresponsiveServer() throws IOException {
    try (ServerSocket idle = new ServerSocket(0, 5, ANY.getAddress())) {
      InetSocketAddress address = new InetSocketAddress(ANY.getAddress(), idle.getLocalPort());
      try (BoundedHttpClient client =
          BoundedHttpClient.tls(address, () -> manager, new ExpectedPeer.AnyKey())) {
        long start = System.nanoTime();
        RequestNotSentException failure =
            assertThrows(RequestNotSentException.class, () -> client.get("/", SHORT));
        assertTrue(failure.toString().contains("timed out after 400 ms"), failure.toString());
        assertTrue(System.nanoTime() - start >= SHORT.toNanos());
      }
    }
  }

  @Test
  void logsRefusalsWithAddress() throws IOException {
    List<String> lines = new CopyOnWriteArrayList<>();
    RefusalLog.PROCESS.logTo(lines::add);
    InetAddress from = InetAddress.ofLiteral("127.0.0.77");
    RequestHandler deny = _ -> ServerResponse.error(ErrorCode.FORBIDDEN, "no");
    try (BoundedHttpServer server =
            BoundedHttpServer.tls(ANY, () -> agent, ServerLimits.forDaemon(), deny);
        SSLSocket client = handshake(server, manager, from);
        Socket plaintext = plain(server, from)) {
      client
          .getOutputStream()
          .write("GET /a?secret=1 HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
      String expected =
          "refused request from 127.0.0.77 (forbidden): port %d: manager pi2 sent GET /a"
              .formatted(server.address().getPort());
      RawClient.eventually("the request is logged", () -> lines.contains(expected));
      long before = RefusalLog.PROCESS.count(RefusalLog.Reason.TLS_HANDSHAKE);
      plaintext.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
      RawClient.eventually(
          "the handshake is counted",
          () -> RefusalLog.PROCESS.count(RefusalLog.Reason.TLS_HANDSHAKE) > before);
    } finally {
      RefusalLog.PROCESS.logTo(_ -> {});
    }
  }

  @Test
  void rejectsTls12() throws Exception {
    javax.net.ssl.SSLContext old = javax.net.ssl.SSLContext.getInstance("TLSv1.2");
    old.init(null, new javax.net.ssl.TrustManager[] {new TrustAllManager()}, null);
    try (BoundedHttpServer server = server(LONG, LONG);
        SSLSocket socket =
            (SSLSocket)
                old.getSocketFactory()
                    .createSocket(server.address().getAddress(), server.address().getPort())) {
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      assertThrows(IOException.class, socket::startHandshake);
      assertStillServesMembers(server);
    }
  }
}
