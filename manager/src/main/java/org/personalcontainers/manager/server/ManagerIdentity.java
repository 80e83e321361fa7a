package org.personalcontainers.manager.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.membership.ManagerStatus;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * The identity of this manager: a key created at its first start and, once it is part of a cluster,
 * a manager certificate.
 */
final class ManagerIdentity {
  private final NodeName node;
  private final Path directory;
  private volatile TlsIdentity identity;
  private volatile ClusterTls tls;
  private volatile Supplier<RevokedKeys> revokedKeys = () -> RevokedKeys.NONE;

  private ManagerIdentity(NodeName node, Path directory, TlsIdentity identity) {
    this.node = node;
    this.directory = directory;
    this.identity = identity;
    this.tls = tls(identity);
  }

  private ClusterTls tls(TlsIdentity source) {
    return ClusterTls.of(source, () -> revokedKeys.get());
  }

  /** Sets the source of the keys that this manager rejects. */
  void setRevokedKeys(Supplier<RevokedKeys> supplier) {
    revokedKeys = supplier;
  }

  RevokedKeys revokedKeys() {
    return revokedKeys.get();
  }

  static ManagerIdentity loadOrCreate(NodeName node, Path directory) throws IOException {
    Optional<TlsIdentity> stored = TlsIdentity.load(directory);
    if (stored.isPresent()) {
      return new ManagerIdentity(node, directory, stored.get());
    }
    TlsIdentity fresh = TlsIdentity.selfSigned(node.value());
    fresh.store(directory);
    return new ManagerIdentity(node, directory, fresh);
  }

  NodeName node() {
    return node;
  }

  ClusterTls tls() {
    return tls;
  }

  TlsIdentity identity() {
    return identity;
  }

  MemberId member() {
    return ManagerStatus.member(node, identity.fingerprint());
  }

  /** Issues this manager's own certificate. Only managers have the cluster CA's key. */
  void certify(ClusterCa ca) throws IOException {
    if (identity.member().isEmpty()) {
      replace(
          identity.withCertificate(
              ca.issue(
                  identity.publicKey(), CertificateRole.MANAGER, node.value(), ClusterCa.NO_EXPIRY),
              ca.certificate()));
    }
  }

  /** Installs a certificate that the leader issued. Throws if it was issued for another key. */
  void certify(String certificate, String ca) throws IOException {
    TlsIdentity member =
        identity.withCertificate(
            CertificatePemCodec.decode(certificate), CertificatePemCodec.decode(ca));
    boolean matches =
        member
            .member()
            .filter(certified ->
                certified.role() == CertificateRole.MANAGER
                    && certified.name().equals(node.value()))
            .isPresent();
    if (!matches) {
      throw new IOException("the certificate was not issued for the manager on " + node);
    }
    replace(member);
  }

  /** Creates a new key. The member with the old key never rejoins. */
  void reset() throws IOException {
    replace(TlsIdentity.selfSigned(node.value()));
  }

  private void replace(TlsIdentity newIdentity) throws IOException {
    newIdentity.store(directory);
    identity = newIdentity;
    tls = tls(newIdentity);
  }
}
