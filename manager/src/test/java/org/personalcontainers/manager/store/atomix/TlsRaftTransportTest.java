package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.atomix.RaftConnection.RaftFrame;
import org.personalcontainers.transport.acceptor.MutualTlsAcceptor;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * Managers of one cluster can communicate over real sockets, and all other clients are rejected.
 */
class TlsRaftTransportTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final TlsRaftTransport.Limits LONG_TIMEOUTS =
      new TlsRaftTransport.Limits(
          32, new MutualTlsAcceptor.Limits(32, 8, TIMEOUT), Duration.ofSeconds(10));
  private static final TlsRaftTransport.Limits LOW_LIMITS =
      new TlsRaftTransport.Limits(
          4, new MutualTlsAcceptor.Limits(4, 4, Duration.ofMillis(700)), Duration.ofSeconds(5));

  private final ClusterCa ca = ClusterCa.create(new ClusterId("0123456789abcdef"));
  private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private TlsIdentity identity(ClusterCa issuer, CertificateRole role, String name) {
    TlsIdentity unenrolled = TlsIdentity.selfSigned(name);
    return unenrolled.withCertificate(
        issuer.issue(unenrolled.publicKey(), role, name, ClusterCa.NO_EXPIRY),
        issuer.certificate());
  }

  private TlsRaftTransport transport(TlsIdentity identity) {
    return transport(identity, LONG_TIMEOUTS);
  }

  private TlsRaftTransport transport(TlsIdentity identity, TlsRaftTransport.Limits limits) {
    ClusterTls tls = ClusterTls.of(identity);
    try {
      TlsRaftTransport transport =
          TlsRaftTransport.open(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), () -> tls, limits);
      opened.add(transport);
      return transport;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static MemberId id(TlsIdentity identity, String name) {
    return new MemberId(new NodeName(name), identity.fingerprint().shortened());
  }

  private static MemberAddress address(TlsRaftTransport transport) {
    return new MemberAddress(transport.address().getHostString(), transport.address().getPort());
  }

  private static String request(
      RaftTransport from, MemberId to, TlsRaftTransport target, String request) {
    from.updateAddresses(Map.of(to, address(target)));
    byte[] response =
        from.request(to, "g/echo", request.getBytes(StandardCharsets.UTF_8), TIMEOUT).join();
    return new String(response, StandardCharsets.UTF_8);
  }

  private TlsRaftTransport echo(TlsIdentity identity, TlsRaftTransport.Limits limits) {
    TlsRaftTransport transport = transport(identity, limits);
    transport.serve((subject, request) -> CompletableFuture.completedFuture(request));
    return transport;
  }

  /** Uses its own address, so that no other test can take the port between two rounds. */
  @Test
  void reopensItsPortAtOnce() throws IOException {
    ClusterTls tls = ClusterTls.of(identity(ca, CertificateRole.MANAGER, "pi1"));
    InetSocketAddress address = new InetSocketAddress(InetAddress.getByName("127.0.2.1"), 0);
    for (int round = 0; round < 500; round++) {
      try (TlsRaftTransport transport = TlsRaftTransport.open(address, () -> tls, LONG_TIMEOUTS)) {
        address = transport.address();
      }
    }
  }

  @Test
  void deliversRequestsAndResponses() {
    TlsIdentity remote = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsRaftTransport echo = echo(remote, LONG_TIMEOUTS);
    TlsRaftTransport local = transport(identity(ca, CertificateRole.MANAGER, "pi2"));
    assertEquals("hello", request(local, id(remote, "pi1"), echo, "hello"));
    assertEquals("x".repeat(900_000), request(local, id(remote, "pi1"), echo, "x".repeat(900_000)));
    echo.serve((subject, request) -> CompletableFuture.failedFuture(new IOException("failed")));
    assertThrows(CompletionException.class, () -> request(local, id(remote, "pi1"), echo, "hello"));
  }

  /** A malformed message fails its request but not the connection. */
  @Test
  void reportsHandlerFailureAndKeepsConnection() {
    TlsIdentity remote = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsRaftTransport echo = echo(remote, LONG_TIMEOUTS);
    AtomicInteger requests = new AtomicInteger();
    echo.serve((subject, request) -> {
      if (requests.getAndIncrement() == 0) {
        throw new IllegalStateException("malformed request");
      }
      return CompletableFuture.completedFuture(request);
    });
    TlsRaftTransport local = transport(identity(ca, CertificateRole.MANAGER, "pi2"));
    CompletionException broken =
        assertThrows(
            CompletionException.class, () -> request(local, id(remote, "pi1"), echo, "broken"));
    assertTrue(broken.toString().contains("malformed request"), broken.toString());
    assertEquals("hello", request(local, id(remote, "pi1"), echo, "hello"));
  }

  @Test
  void reconnectsAfterConnectionCloses() {
    TlsIdentity remote = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsRaftTransport first = echo(remote, LONG_TIMEOUTS);
    TlsRaftTransport local = transport(identity(ca, CertificateRole.MANAGER, "pi2"));
    assertEquals("hello", request(local, id(remote, "pi1"), first, "hello"));
    first.close();
    TlsRaftTransport second = echo(remote, LONG_TIMEOUTS);
    assertEquals("again", request(local, id(remote, "pi1"), second, "again"));
  }

  @Test
  void acceptsOnlyManagersOfSameCluster() {
    TlsIdentity remote = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsRaftTransport echo = echo(remote, LONG_TIMEOUTS);
    ClusterCa other = ClusterCa.create(new ClusterId("fedcba9876543210"));
    for (TlsIdentity outsider :
        List.of(
            identity(ca, CertificateRole.AGENT, "pi2"),
            identity(ca, CertificateRole.USER, "anna"),
            identity(other, CertificateRole.MANAGER, "pi2"),
            TlsIdentity.selfSigned("pi2"))) {
      TlsRaftTransport local = transport(outsider);
      assertThrows(
          CompletionException.class,
          () -> request(local, id(remote, "pi1"), echo, "hello"),
          outsider.toString());
    }
  }

  /** An address can be reassigned to another machine. */
  @Test
  void verifiesPeerIdentity() {
    TlsIdentity remote = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsIdentity formerIdentity = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsRaftTransport echo = echo(remote, LONG_TIMEOUTS);
    TlsRaftTransport local = transport(identity(ca, CertificateRole.MANAGER, "pi2"));
    assertThrows(
        CompletionException.class,
        () -> request(local, id(formerIdentity, "pi1"), echo, "wrong key"));
    assertThrows(
        CompletionException.class, () -> request(local, id(remote, "pi3"), echo, "wrong name"));
    assertEquals("hello", request(local, id(remote, "pi1"), echo, "hello"));
  }

  @Test
  void disconnectsIdleAndInvalidClients() throws IOException {
    TlsIdentity remote = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsRaftTransport echo = echo(remote, LOW_LIMITS);
    List<Socket> idle = new ArrayList<>();
    for (int i = 0; i < 2 * LOW_LIMITS.connections(); i++) {
      Socket socket = new Socket(echo.address().getAddress(), echo.address().getPort());
      opened.add(socket);
      idle.add(socket);
    }
    Socket garbage = new Socket(echo.address().getAddress(), echo.address().getPort());
    opened.add(garbage);
    garbage.getOutputStream().write(new byte[100]);
    for (Socket socket : idle) {
      eventually("an idle client is disconnected", () -> isClosedByPeer(socket));
    }
    TlsRaftTransport local = transport(identity(ca, CertificateRole.MANAGER, "pi2"));
    eventually(
        "a manager can connect",
        () -> {
          try {
            return request(local, id(remote, "pi1"), echo, "hello").equals("hello");
          } catch (CompletionException e) {
            return false;
          }
        });
  }

  /** Simulates a frozen machine, which accepts connections but never reads. */
  @Test
  void doesNotBlockOnPeerThatNeverReads() throws Exception {
    TlsIdentity remote = identity(ca, CertificateRole.MANAGER, "pi1");
    SSLServerSocket serverSocket =
        (SSLServerSocket)
            ClusterTls.of(remote)
                .context(Set.of(CertificateRole.MANAGER))
                .getServerSocketFactory()
                .createServerSocket(0, 5, InetAddress.getLoopbackAddress());
    opened.add(serverSocket);
    serverSocket.setNeedClientAuth(true);
    Thread.ofVirtual().start(() -> acceptAndHandshake(serverSocket));
    TlsRaftTransport local =
        transport(identity(ca, CertificateRole.MANAGER, "pi2"), TlsRaftTransport.Limits.DEFAULT);
    MemberId frozen = id(remote, "pi1");
    local.updateAddresses(
        Map.of(frozen, new MemberAddress("127.0.0.1", serverSocket.getLocalPort())));
    assertTimeoutPreemptively(
        TIMEOUT,
        () -> {
          List<CompletableFuture<byte[]>> requests = new ArrayList<>();
          for (int i = 0; i < 40; i++) {
            requests.add(local.request(frozen, "g/append", new byte[RaftFrame.MAX_BYTES], TIMEOUT));
          }
          assertThrows(CompletionException.class, () -> requests.getFirst().join());
        });
  }

  private void acceptAndHandshake(SSLServerSocket serverSocket) {
    try {
      while (true) {
        SSLSocket client = (SSLSocket) serverSocket.accept();
        opened.add(client);
        client.startHandshake();
      }
    } catch (IOException e) {
      // The test has ended.
    }
  }

  @Test
  void rejectsOversizedFrameBeforeAllocating() {
    byte[] head = {127, 0, 0, 0, 'Q', 0, 0, 0, 0, 0, 0, 0, 1, 0, 0};
    assertThrows(
        IOException.class,
        () -> RaftFrame.read(new java.io.DataInputStream(new java.io.ByteArrayInputStream(head))));
    assertArrayEquals(
        new byte[0],
        new RaftFrame(RaftFrame.Kind.RESPONSE, 1, "x".repeat(999), new byte[0]).body());
    assertThrows(
        IllegalArgumentException.class,
        () -> new RaftFrame(RaftFrame.Kind.RESPONSE, 1, "", new byte[RaftFrame.MAX_BYTES + 1]));
  }

  @Test
  void carriesRaftGroup(@TempDir Path directory) throws IOException {
    TlsIdentity one = identity(ca, CertificateRole.MANAGER, "pi1");
    TlsIdentity two = identity(ca, CertificateRole.MANAGER, "pi2");
    TlsRaftTransport first = transport(one);
    TlsRaftTransport second = transport(two);
    AtomixStore leader =
        AtomixStore.bootstrap(
            settings(directory, id(one, "pi1"), first), "g1", first, (message, cause) -> {});
    opened.add(leader);
    eventually("it is the leader", () -> TestRaftGroup.isLeader(leader));
    TreeMap<MemberId, MemberAddress> known = new TreeMap<>();
    known.put(id(one, "pi1"), address(first));
    AtomixStore follower =
        AtomixStore.join(
            settings(directory, id(two, "pi2"), second),
            "g1",
            known,
            second,
            (message, cause) -> {});
    opened.add(follower);
    eventually(
        "it joins",
        () -> leader.add(id(two, "pi2"), address(second)) instanceof StoreResult.Committed);
    DocumentName name = new DocumentName("cluster");
    assertInstanceOf(
        StoreResult.Committed.class,
        leader.commit(
            leader.role().term(),
            List.of(new DocumentWrite.Put(name, 0, DocumentContent.of("{}")))));
    eventually("the follower has the document", () -> follower.get(name).isPresent());
  }

  private static RaftSettings settings(Path directory, MemberId self, TlsRaftTransport transport) {
    return new RaftSettings(
        self,
        address(transport),
        directory.resolve(self.toString()),
        TestRaftGroup.NORMAL_ELECTIONS,
        TestRaftGroup.SMALL_LIMITS);
  }

  private static boolean isClosedByPeer(Socket socket) {
    try {
      socket.setSoTimeout(100);
      return socket.getInputStream().read() < 0;
    } catch (SocketTimeoutException e) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }
}
