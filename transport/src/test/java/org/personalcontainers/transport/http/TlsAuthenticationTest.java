package org.personalcontainers.transport.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TestCluster;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Tests peer authentication over real sockets. */
class TlsAuthenticationTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final TestCluster cluster = new TestCluster("c-1");
  private final ClusterTls agent = cluster.tls(CertificateRole.AGENT, "pi1");
  private final List<RemotePeer> peers = new CopyOnWriteArrayList<>();

  private BoundedHttpServer server(ClusterTls tls) throws IOException {
    return BoundedHttpServer.tls(
        ANY,
        () -> tls,
        ServerLimits.forDaemon(),
        request -> {
          peers.add(request.peer());
          return ServerResponse.json(request.body());
        });
  }

  private RemotePeer peerSeenByServer(ClusterTls client) throws IOException {
    try (BoundedHttpServer server = server(agent);
        BoundedHttpClient httpClient =
            BoundedHttpClient.tls(server.address(), () -> client, new ExpectedPeer.AnyKey())) {
      assertEquals(200, httpClient.get("/", TIMEOUT).status());
      return peers.getLast();
    }
  }

  @Test
  void requestsOnlyClientCertificatesOfClusterCa() throws Exception {
    TlsIdentity manager = cluster.member(CertificateRole.MANAGER, "pi2");
    SSLContext browser = SSLContext.getInstance("TLSv1.3");
    IssuerRecorder recorder = new IssuerRecorder();
    browser.init(new KeyManager[] {recorder}, new TrustManager[] {new TrustAllManager()}, null);
    try (BoundedHttpServer server = server(ClusterTls.of(manager));
        SSLSocket socket =
            (SSLSocket)
                browser
                    .getSocketFactory()
                    .createSocket(ANY.getAddress(), server.address().getPort())) {
      socket.startHandshake();
      assertEquals(Set.of(manager.certificate().getIssuerX500Principal()), recorder.issuers);
    }
  }

  /** Records the CAs that a server asks for, and presents no certificate. */
  private static final class IssuerRecorder extends X509ExtendedKeyManager {
    final Set<Principal> issuers = new HashSet<>();

    @Override
    public @Nullable String chooseClientAlias(
        String[] types, Principal @Nullable [] requested, Socket socket) {
      issuers.addAll(requested == null ? List.of() : List.of(requested));
      return null;
    }

    @Override
    public String[] getClientAliases(String type, Principal[] requested) {
      return new String[0];
    }

    @Override
    public String[] getServerAliases(String type, Principal[] requested) {
      return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] requested, Socket socket) {
      return null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return new X509Certificate[0];
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
      return null;
    }
  }

  @Test
  void readsCertificateOnlyFromManagerOfCluster() throws IOException {
    TlsIdentity manager = cluster.member(CertificateRole.MANAGER, "pi2");
    ClusterTls client = ClusterTls.trusting(manager.caCertificate().orElseThrow());
    try (BoundedHttpServer real = server(ClusterTls.of(manager));
        BoundedHttpServer other = server(agent)) {
      assertEquals(manager.certificate(), client.managerCertificate(real.address(), TIMEOUT));
      assertThrows(IOException.class, () -> client.managerCertificate(other.address(), TIMEOUT));
    }
  }

  @Test
  void identifiesMembersByRoleAndName() throws IOException {
    TlsIdentity manager = cluster.member(CertificateRole.MANAGER, "pi2");
    byte[] body = new byte[300_000];
    new Random(2).nextBytes(body);
    try (BoundedHttpServer server = server(agent);
        BoundedHttpClient httpClient =
            BoundedHttpClient.tls(
                server.address(),
                () -> ClusterTls.of(manager),
                new ExpectedPeer.Member(CertificateRole.AGENT, "pi1"))) {
      assertArrayEquals(body, httpClient.call("POST", "/x", body, TIMEOUT).body());
      assertEquals(
          new RemotePeer.Certified(CertificateRole.MANAGER, "pi2", manager.fingerprint()),
          peers.getLast());
      RemotePeer.Certified serverPeer =
          assertInstanceOf(RemotePeer.Certified.class, httpClient.peer(TIMEOUT));
      assertEquals("pi1", serverPeer.name());
      assertEquals(1, server.connections());
    }
  }

  @Test
  void identifiesUnauthenticatedPeerByKey() throws IOException {
    TlsIdentity unauthenticated = TlsIdentity.selfSigned("pi9");
    RemotePeer.Unauthenticated peer =
        assertInstanceOf(
            RemotePeer.Unauthenticated.class, peerSeenByServer(ClusterTls.of(unauthenticated)));
    assertEquals(unauthenticated.fingerprint(), peer.fingerprint());
    assertEquals(unauthenticated.publicKey(), peer.key());
  }

  @Test
  void treatsMemberOfOtherClusterAsUnauthenticated() throws IOException {
    ClusterTls other = new TestCluster("c-2").tls(CertificateRole.MANAGER, "pi2");
    assertInstanceOf(RemotePeer.Unauthenticated.class, peerSeenByServer(other));
  }

  /** An impostor creates a CA with the same cluster id. */
  @Test
  void rejectsCertificateFromOtherCaWithSameName() throws IOException {
    ClusterTls impostor = new TestCluster("c-1").tls(CertificateRole.MANAGER, "pi2");
    assertInstanceOf(RemotePeer.Unauthenticated.class, peerSeenByServer(impostor));
  }

  @Test
  void treatsExpiredCertificateAsUnauthenticated() throws IOException {
    Instant end = Instant.parse("2040-05-05T05:05:05Z");
    TlsIdentity user = cluster.member(CertificateRole.USER, "dominik", end);
    InstantSource before = InstantSource.fixed(end.minusSeconds(1));
    InstantSource after = InstantSource.fixed(end.plusSeconds(1));
    TlsIdentity server = cluster.member(CertificateRole.MANAGER, "pi2");
    assertInstanceOf(
        RemotePeer.Certified.class,
        peerSeenByServer(ClusterTls.of(server, before), ClusterTls.of(user)));
    assertInstanceOf(
        RemotePeer.Unauthenticated.class,
        peerSeenByServer(ClusterTls.of(server, after), ClusterTls.of(user)));
  }

  private RemotePeer peerSeenByServer(ClusterTls serverTls, ClusterTls client) throws IOException {
    try (BoundedHttpServer server = server(serverTls);
        BoundedHttpClient httpClient =
            BoundedHttpClient.tls(server.address(), () -> client, new ExpectedPeer.AnyKey())) {
      httpClient.get("/", TIMEOUT);
      return peers.getLast();
    }
  }

  @Test
  void acceptsNodeCertificatesAtAnyClockTime() throws IOException {
    for (String now :
        List.of("1970-01-01T00:00:05Z", "2026-11-21T00:00:00Z", "2199-01-01T00:00:00Z")) {
      ClusterTls server =
          ClusterTls.of(
              cluster.member(CertificateRole.AGENT, "pi1"),
              InstantSource.fixed(Instant.parse(now)));
      RemotePeer peer = peerSeenByServer(server, cluster.tls(CertificateRole.MANAGER, "pi2"));
      assertInstanceOf(RemotePeer.Certified.class, peer, now);
    }
  }

  @Test
  void sendsNothingToUnexpectedServer() throws IOException {
    ClusterTls manager = cluster.tls(CertificateRole.MANAGER, "pi2");
    List<ExpectedPeer> mismatches =
        List.of(
            new ExpectedPeer.Member(CertificateRole.AGENT, "pi3"),
            new ExpectedPeer.Member(CertificateRole.MANAGER, "pi1"),
            new ExpectedPeer.AnyOf(CertificateRole.MANAGER),
            new ExpectedPeer.Key(TlsIdentity.selfSigned("x").fingerprint()));
    try (BoundedHttpServer server = server(agent)) {
      for (ExpectedPeer expected : mismatches) {
        try (BoundedHttpClient httpClient =
            BoundedHttpClient.tls(server.address(), () -> manager, expected)) {
          assertThrows(
              UnexpectedPeerException.class,
              () -> httpClient.get("/", TIMEOUT),
              expected.toString());
        }
      }
    }
    assertEquals(List.of(), peers);
  }

  @Test
  void rejectsSelfSignedServerAsMember() throws IOException {
    ClusterTls manager = cluster.tls(CertificateRole.MANAGER, "pi2");
    try (BoundedHttpServer server = server(ClusterTls.of(TlsIdentity.selfSigned("pi1")));
        BoundedHttpClient httpClient =
            BoundedHttpClient.tls(
                server.address(),
                () -> manager,
                new ExpectedPeer.Member(CertificateRole.AGENT, "pi1"))) {
      assertThrows(UnexpectedPeerException.class, () -> httpClient.get("/", TIMEOUT));
    }
    assertEquals(List.of(), peers);
  }

  @Test
  void exporterMatchesAtBothEndsAndDiffersPerConnection() throws IOException {
    ClusterTls unauthenticated = ClusterTls.of(TlsIdentity.selfSigned("pi9"));
    TlsChannelBinding first = exporterOf(unauthenticated);
    TlsChannelBinding second = exporterOf(unauthenticated);
    assertNotEquals(first, second);
    assertEquals(32, first.bytes().length);
  }

  private TlsChannelBinding exporterOf(ClusterTls client) throws IOException {
    try (BoundedHttpServer server = server(agent);
        BoundedHttpClient httpClient =
            BoundedHttpClient.tls(server.address(), () -> client, new ExpectedPeer.AnyKey())) {
      TlsChannelBinding clientExporter = httpClient.exporter(TIMEOUT).orElseThrow();
      httpClient.get("/", TIMEOUT);
      assertEquals(clientExporter, ((RemotePeer.Unauthenticated) peers.getLast()).exporter());
      return clientExporter;
    }
  }

  @Test
  void usesNewIdentityFromNextConnection() throws IOException {
    TlsIdentity before = TlsIdentity.selfSigned("pi1");
    AtomicReference<ClusterTls> current = new AtomicReference<>(ClusterTls.of(before));
    TlsIdentity after =
        before.withCertificate(
            cluster
                .ca()
                .issue(
                    before.publicKey(),
                    CertificateRole.AGENT,
                    "pi1",
                    Instant.parse("9999-12-31T23:59:59Z")),
            cluster.ca().certificate());
    ClusterTls manager = cluster.tls(CertificateRole.MANAGER, "pi2");
    try (BoundedHttpServer server =
        BoundedHttpServer.tls(
            ANY, current::get, ServerLimits.forDaemon(), r -> ServerResponse.noContent())) {
      ExpectedPeer member = new ExpectedPeer.Member(CertificateRole.AGENT, "pi1");
      try (BoundedHttpClient httpClient =
          BoundedHttpClient.tls(server.address(), () -> manager, member)) {
        assertThrows(UnexpectedPeerException.class, () -> httpClient.get("/", TIMEOUT));
        current.set(ClusterTls.of(after));
        assertEquals(204, httpClient.get("/", TIMEOUT).status());
      }
    }
  }

  @Test
  void treatsClientWithoutCertificateAsAnonymous() throws Exception {
    try (BoundedHttpServer server = server(agent);
        SSLSocket socket = raw(server, withoutCertificate())) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
      assertEquals('H', socket.getInputStream().read());
      assertEquals(new RemotePeer.Anonymous(), peers.getLast());
    }
  }

  /** A client that tries to resume a session must do a full handshake each time. */
  @Test
  void neverResumesSessions() throws Exception {
    TrustAllManager trustManager = new TrustAllManager();
    SSLContext reused = SSLContext.getInstance("TLSv1.3");
    reused.init(null, new TrustManager[] {trustManager}, null);
    try (BoundedHttpServer server = server(agent)) {
      for (int count = 1; count <= 3; count++) {
        try (SSLSocket socket = raw(server, reused)) {
          socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
          assertEquals('H', socket.getInputStream().read());
          assertEquals(count, trustManager.checks());
        }
      }
    }
  }

  private static SSLSocket raw(BoundedHttpServer server, SSLContext context) throws IOException {
    InetSocketAddress address = server.address();
    SSLSocket socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(address.getAddress(), address.getPort());
    socket.setSoTimeout(20_000);
    return socket;
  }

  private static SSLContext withoutCertificate() throws Exception {
    SSLContext trusting = SSLContext.getInstance("TLSv1.3");
    trusting.init(null, new TrustManager[] {new TrustAllManager()}, null);
    return trusting;
  }

  /** The context for third-party transports accepts only the given roles. */
  @Test
  void contextAcceptsOnlyGivenRoles() throws Exception {
    SSLContext managers =
        cluster
            .tls(CertificateRole.MANAGER, "pi1")
            .context(java.util.Set.of(CertificateRole.MANAGER));
    assertTrue(isAccepted(managers, cluster.tls(CertificateRole.MANAGER, "pi2")));
    assertFalse(isAccepted(managers, cluster.tls(CertificateRole.AGENT, "pi2")));
    assertFalse(isAccepted(managers, new TestCluster("c-1").tls(CertificateRole.MANAGER, "pi2")));
    assertFalse(isAccepted(managers, ClusterTls.of(TlsIdentity.selfSigned("pi2"))));
  }

  private static boolean isAccepted(SSLContext serverTls, ClusterTls client) throws Exception {
    try (javax.net.ssl.SSLServerSocket listening =
        (javax.net.ssl.SSLServerSocket)
            serverTls.getServerSocketFactory().createServerSocket(0, 1, ANY.getAddress())) {
      listening.setNeedClientAuth(true);
      Thread echo =
          Thread.ofVirtual()
              .start(() -> {
                try (java.net.Socket one = listening.accept()) {
                  one.getOutputStream().write(one.getInputStream().read());
                } catch (IOException e) {
                  // The client sees the failure too.
                }
              });
      SSLContext context = client.forOneConnection();
      try (java.net.Socket socket =
          context.getSocketFactory().createSocket(ANY.getAddress(), listening.getLocalPort())) {
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(7);
        return socket.getInputStream().read() == 7;
      } catch (IOException e) {
        return false;
      } finally {
        echo.join();
      }
    }
  }
}
