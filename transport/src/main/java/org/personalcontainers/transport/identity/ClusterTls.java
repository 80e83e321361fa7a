package org.personalcontainers.transport.identity;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates TLS 1.3 contexts for one identity and authenticates peers. */
public final class ClusterTls {
  private static final String LABEL = "EXPERIMENTAL personal-containers link";
  private static final int EXPORTER_BYTES = 32;
  private static final String TICKETS = "jdk.tls.server.newSessionTicketCount";

  private static final String GROUPS = "jdk.tls.namedGroups";

  static {
    // The JDK has only process-wide settings for these. Session tickets are disabled, because
    // sessions are never resumed and each ticket is as large as a certificate.
    setDefault(TICKETS, "0");
    // Excludes the hybrid key exchange, which takes a quarter of each handshake on a cold JVM.
    setDefault(GROUPS, "x25519, secp256r1");
  }

  private static void setDefault(String property, String value) {
    if (System.getProperty(property) == null) {
      System.setProperty(property, value);
    }
  }

  private final KeyManager key;
  private final Optional<PeerAuthenticator> authenticator;

  private ClusterTls(TlsIdentity identity, InstantSource clock, Supplier<RevokedKeys> revoked) {
    this(identity, PeerAuthenticator.of(identity, clock, revoked));
  }

  private ClusterTls(TlsIdentity identity, Optional<PeerAuthenticator> authenticator) {
    this.key = new IdentityKeyManager(identity);
    this.authenticator = authenticator;
  }

  /** Creates an instance for a client that knows the cluster CA but has no certificate from it. */
  public static ClusterTls trusting(X509Certificate ca) {
    return new ClusterTls(
        TlsIdentity.selfSigned("anonymous"),
        PeerAuthenticator.of(ca, InstantSource.system(), () -> RevokedKeys.NONE));
  }

  public static ClusterTls of(TlsIdentity identity) {
    return of(identity, InstantSource.system());
  }

  public static ClusterTls of(TlsIdentity identity, InstantSource clock) {
    return new ClusterTls(identity, clock, () -> RevokedKeys.NONE);
  }

  /**
   * Creates an instance that rejects revoked keys.
   *
   * @param revoked called on each handshake, because the list can grow
   */
  public static ClusterTls of(TlsIdentity identity, Supplier<RevokedKeys> revoked) {
    return new ClusterTls(identity, InstantSource.system(), revoked);
  }

  /**
   * Returns a context for a single connection. No session can be resumed, so every connection
   * authenticates again and has its own exporter value. The context accepts any certificate: the
   * handshake proves only possession of the key.
   */
  public SSLContext forOneConnection() {
    return context(new AnyKeyTrustManager(authenticator.map(PeerAuthenticator::ca)));
  }

  /**
   * Returns a context for third-party transports such as Raft and JGroups. The handshake fails
   * unless the peer has a cluster certificate with one of these roles. The server must request
   * client certificates. A self-signed identity trusts no peer.
   */
  public SSLContext context(Set<CertificateRole> peers) {
    return context(new MemberTrustManager(authenticator, peers));
  }

  private SSLContext context(X509ExtendedTrustManager trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(new KeyManager[] {key}, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("TLS 1.3 is not available", e);
    }
  }

  /** Connects to a manager of this cluster and returns its certificate. */
  public X509Certificate managerCertificate(InetSocketAddress address, Duration timeout)
      throws IOException {
    try (SSLSocket socket =
        (SSLSocket) context(Set.of(CertificateRole.MANAGER)).getSocketFactory().createSocket()) {
      socket.connect(address, (int) timeout.toMillis());
      socket.setSoTimeout((int) timeout.toMillis());
      socket.startHandshake();
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }

  /** Identifies the peer after the handshake. */
  public RemotePeer peer(SSLSession session) throws SSLException {
    try {
      Certificate first = session.getPeerCertificates()[0];
      return first instanceof X509Certificate certificate
          ? peer(certificate, session)
          : unauthenticated(first.getPublicKey(), session);
    } catch (SSLPeerUnverifiedException e) {
      return new RemotePeer.Anonymous();
    }
  }

  private RemotePeer peer(X509Certificate certificate, SSLSession session) throws SSLException {
    Optional<RemotePeer.Certified> member =
        authenticator.flatMap(current -> current.authenticate(certificate));
    return member.isPresent() ? member.get() : unauthenticated(certificate.getPublicKey(), session);
  }

  private static RemotePeer unauthenticated(PublicKey key, SSLSession session) throws SSLException {
    return new RemotePeer.Unauthenticated(key, KeyFingerprint.of(key), exporter(session));
  }

  public static TlsChannelBinding exporter(SSLSession session) throws SSLException {
    ExtendedSSLSession extended = (ExtendedSSLSession) session;
    return new TlsChannelBinding(
        extended.exportKeyingMaterialData(LABEL, new byte[0], EXPORTER_BYTES));
  }

  /** Accepts any certificate. The peer is authenticated after the handshake. */
  private static final class AnyKeyTrustManager extends ChainTrustManager {
    private final Optional<X509Certificate> ca;

    AnyKeyTrustManager(Optional<X509Certificate> ca) {
      this.ca = ca;
    }

    /** If a server names no CA, a browser asks its user to choose from all their certificates. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return ca.stream().toArray(X509Certificate[]::new);
    }

    @Override
    void check(X509Certificate[] chain) {
      // TLS itself verifies that the peer has the private key.
    }
  }

  /** Accepts only cluster members that have one of the given roles. */
  private static final class MemberTrustManager extends ChainTrustManager {
    private final Optional<PeerAuthenticator> authenticator;
    private final Set<CertificateRole> roles;

    MemberTrustManager(Optional<PeerAuthenticator> authenticator, Set<CertificateRole> roles) {
      this.authenticator = authenticator;
      this.roles = Set.copyOf(roles);
    }

    @Override
    void check(X509Certificate[] chain) throws CertificateException {
      RemotePeer.Certified peer =
          authenticator
              .flatMap(current -> current.authenticate(chain[0]))
              .orElseThrow(() ->
                  new CertificateException(
                      chain[0].getSubjectX500Principal() + " is not a member of this cluster"));
      if (!roles.contains(peer.role())) {
        throw new CertificateException(
            peer.name()
                + " has role "
                + label(peer.role())
                + ", expected "
                + roles.stream()
                    .map(MemberTrustManager::label)
                    .sorted()
                    .collect(Collectors.joining(" or ")));
      }
    }

    private static String label(CertificateRole role) {
      return role.name().toLowerCase(Locale.ROOT);
    }
  }

  /** A key manager that always presents one identity, without a key store or password. */
  private static final class IdentityKeyManager extends X509ExtendedKeyManager {
    private static final String ALIAS = "own";

    private final TlsIdentity identity;

    IdentityKeyManager(TlsIdentity identity) {
      this.identity = identity;
    }

    private static @Nullable String alias(String... types) {
      return Arrays.asList(types).contains("EC") ? ALIAS : null;
    }

    @Override
    public String[] getClientAliases(String type, Principal @Nullable [] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal @Nullable [] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public @Nullable String chooseClientAlias(
        String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return alias(types);
    }

    @Override
    public @Nullable String chooseServerAlias(
        String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return alias(type);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
        String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
      return alias(types);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
        String type, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
      return alias(type);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return identity.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return identity.key();
    }
  }

  /** A trust manager that applies one check to clients and servers, on both sockets and engines. */
  private abstract static class ChainTrustManager extends X509ExtendedTrustManager {
    abstract void check(X509Certificate[] chain) throws CertificateException;

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
