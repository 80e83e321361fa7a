package org.personalcontainers.transport.acceptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.transport.http.TrustAllManager;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Members must be accepted regardless of what other clients do. */
@Timeout(120)
class MutualTlsAcceptorTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(400);
  private static final int MANY = 40;

  private final ClusterCa ca = ClusterCa.create(new ClusterId("c-1"));
  private final SSLContext manager = context(ca, CertificateRole.MANAGER, "pi1");
  private final List<Socket> clients = new CopyOnWriteArrayList<>();
  private ServerSocket listener;

  private static SSLContext context(ClusterCa issuer, CertificateRole role, String name) {
    TlsIdentity selfSigned = TlsIdentity.selfSigned(name);
    TlsIdentity member =
        selfSigned.withCertificate(
            issuer.issue(selfSigned.publicKey(), role, name, ClusterCa.NO_EXPIRY),
            issuer.certificate());
    return ClusterTls.of(member).context(Set.of(CertificateRole.MANAGER));
  }

  @BeforeEach
  void open() throws IOException {
    listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    listener.close();
    for (Socket each : clients) {
      each.close();
    }
  }

  private MutualTlsAcceptor start(MutualTlsAcceptor.Limits limits) {
    return MutualTlsAcceptor.start(listener::accept, () -> manager, limits);
  }

  private Socket plain(String from) throws IOException {
    Socket socket =
        new Socket(
            listener.getInetAddress(), listener.getLocalPort(), InetAddress.getByName(from), 0);
    clients.add(socket);
    return socket;
  }

  private SSLSocket handshake(SSLContext tls, String from) throws IOException {
    Socket plain = plain(from);
    SSLSocket socket =
        (SSLSocket) tls.getSocketFactory().createSocket(plain, "pi1", plain.getPort(), true);
    socket.setEnabledProtocols(new String[] {"TLSv1.3"});
    socket.startHandshake();
    return socket;
  }

  /** Asserts that the next accepted connection is a member's from this address. */
  private void assertAcceptsMember(MutualTlsAcceptor acceptor, String from) throws IOException {
    Thread.ofVirtual().start(() -> connectAsMember(from));
    try (SSLSocket accepted = acceptor.next()) {
      assertEquals('m', accepted.getInputStream().read());
      accepted.getOutputStream().write('m');
    }
  }

  /** Retries, because a legitimate handshake can also time out on a busy machine. */
  private void connectAsMember(String from) {
    eventually(
        "a member is accepted",
        () -> {
          try {
            SSLSocket member = handshake(manager, from);
            member.getOutputStream().write('m');
            return member.getInputStream().read() == 'm';
          } catch (IOException e) {
            return false;
          }
        });
  }

  private static boolean isClosed(Socket socket) {
    try {
      socket.setSoTimeout(1);
      return socket.getInputStream().read() < 0;
    } catch (SocketTimeoutException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  private static void eventually(String description, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LONG.toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, description);
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Test
  void stalledHandshakesDoNotBlockMembers() throws IOException {
    try (MutualTlsAcceptor acceptor = start(new MutualTlsAcceptor.Limits(8, 8, LONG))) {
      for (int i = 0; i < MANY; i++) {
        plain("127.0.0." + (10 + i)).getOutputStream().write(new byte[] {0x16, 3, 1, 2});
      }
      assertAcceptsMember(acceptor, "127.0.0.2");
      eventually(
          "all but eight connections are closed",
          () -> clients.stream().filter(MutualTlsAcceptorTest::isClosed).count() >= MANY - 8);
    }
  }

  @Test
  void limitsPendingHandshakesPerAddress() throws IOException {
    try (MutualTlsAcceptor acceptor = start(new MutualTlsAcceptor.Limits(8, 3, LONG))) {
      for (int i = 0; i < 3; i++) {
        plain("127.0.0.9");
      }
      long before = RefusalLog.PROCESS.count(RefusalLog.Reason.CONNECTION_LIMIT);
      Socket fourth = plain("127.0.0.9");
      eventually("the connection is closed", () -> isClosed(fourth));
      assertEquals(before + 1, RefusalLog.PROCESS.count(RefusalLog.Reason.CONNECTION_LIMIT));
      assertFalse(isClosed(clients.getFirst()));
      assertAcceptsMember(acceptor, "127.0.0.2");
    }
  }

  /**
   * Four addresses fill the slots. A connection from another address survives however often they
   * reconnect.
   */
  @Test
  void evictsOnlyFromFloodingAddresses() throws IOException {
    try (MutualTlsAcceptor acceptor = start(new MutualTlsAcceptor.Limits(8, 3, LONG))) {
      Socket bystander = plain("127.0.0.9");
      for (int i = 0; i < MANY; i++) {
        plain("127.0.0." + (10 + i % 4));
      }
      eventually(
          "all but eight connections are closed",
          () -> clients.stream().filter(MutualTlsAcceptorTest::isClosed).count() >= MANY + 1 - 8);
      assertFalse(isClosed(bystander));
      assertAcceptsMember(acceptor, "127.0.0.2");
    }
  }

  @Test
  void timesOutSlowHandshake() throws IOException {
    try (MutualTlsAcceptor acceptor = start(new MutualTlsAcceptor.Limits(8, 8, SHORT))) {
      Socket slowClient = plain("127.0.0.9");
      eventually(
          "a slow client is disconnected", () -> isClosed(slowClient) || !sendByte(slowClient));
      assertAcceptsMember(acceptor, "127.0.0.9");
    }
  }

  private static boolean sendByte(Socket socket) {
    try {
      socket.getOutputStream().write(0x16);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static SSLContext withoutCertificate() throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(null, new TrustManager[] {new TrustAllManager()}, null);
    return context;
  }

  @Test
  void acceptsOnlyPeersThatContextTrusts() throws Exception {
    ClusterCa other = ClusterCa.create(new ClusterId("c-1"));
    List<SSLContext> outsiders =
        List.of(
            context(ca, CertificateRole.AGENT, "pi2"),
            context(ca, CertificateRole.USER, "anna"),
            context(ca, CertificateRole.METRICS, "prometheus"),
            context(other, CertificateRole.MANAGER, "pi1"),
            withoutCertificate());
    try (MutualTlsAcceptor acceptor = start(MutualTlsAcceptor.Limits.DEFAULT)) {
      outsiders.forEach(this::assertRejected);
      assertAcceptsMember(acceptor, "127.0.0.2");
    }
  }

  private void assertRejected(SSLContext outsider) {
    try {
      SSLSocket socket = handshake(outsider, "127.0.0.9");
      eventually("an unauthorized client is disconnected", () -> isClosed(socket));
    } catch (IOException e) {
      // The server rejected the client before it finished its part of the handshake.
    }
  }

  @Test
  void closeDropsPendingHandshakesAndUnblocksConsumer() throws Exception {
    MutualTlsAcceptor acceptor = start(new MutualTlsAcceptor.Limits(8, 8, LONG));
    Socket pending = plain("127.0.0.9");
    Thread consumer =
        Thread.ofVirtual().start(() -> assertThrows(SocketException.class, acceptor::next));
    acceptor.close();
    consumer.join();
    listener.close();
    eventually("the connection is closed", () -> isClosed(pending));
    assertThrows(SocketException.class, acceptor::next);
  }
}
