package org.personalcontainers.transport.identity;

import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Authenticates cluster members. A member certificate must pass PKIX validation (RFC 5280) against
 * the cluster CA, and its subject must contain the cluster, a role and a name in the CA's exact
 * format. Expiry is checked against the local clock. Certificates are valid from 1970, and node
 * certificates never expire.
 */
final class PeerAuthenticator {
  private final X509Certificate ca;
  private final CertificateSubject cluster;
  private final InstantSource clock;
  private final Supplier<RevokedKeys> revoked;

  private PeerAuthenticator(
      X509Certificate ca,
      CertificateSubject cluster,
      InstantSource clock,
      Supplier<RevokedKeys> revoked) {
    this.ca = ca;
    this.cluster = cluster;
    this.clock = clock;
    this.revoked = revoked;
  }

  /** Returns empty for a self-signed identity, which has no CA. */
  static Optional<PeerAuthenticator> of(TlsIdentity identity) {
    return of(identity, InstantSource.system(), () -> RevokedKeys.NONE);
  }

  /**
   * Creates an authenticator with a revocation list.
   *
   * @param revoked called for each authentication
   */
  static Optional<PeerAuthenticator> of(
      TlsIdentity identity, InstantSource clock, Supplier<RevokedKeys> revoked) {
    return identity.caCertificate().flatMap(ca -> of(ca, clock, revoked));
  }

  /** Returns empty if the certificate is not that of a cluster CA. */
  static Optional<PeerAuthenticator> of(
      X509Certificate ca, InstantSource clock, Supplier<RevokedKeys> revoked) {
    return CertificateSubject.of(ca.getSubjectX500Principal())
        .filter(CertificateSubject::isCa)
        .map(subject -> new PeerAuthenticator(ca, subject, clock, revoked));
  }

  X509Certificate ca() {
    return ca;
  }

  /** Returns the member that the certificate identifies, or empty if it is invalid or revoked. */
  Optional<RemotePeer.Certified> authenticate(X509Certificate certificate) {
    return CertificateSubject.of(certificate.getSubjectX500Principal())
        .filter(subject -> subject.cluster().equals(cluster.cluster()))
        .flatMap(subject -> authenticate(subject, certificate));
  }

  private Optional<RemotePeer.Certified> authenticate(
      CertificateSubject subject, X509Certificate certificate) {
    return subject
        .role()
        .filter(role -> isIssuedByCa(certificate) && hasExpectedUsage(certificate, role))
        .map(role ->
            new RemotePeer.Certified(
                role, subject.name(), KeyFingerprint.of(certificate.getPublicKey())))
        .filter(peer -> !revoked.get().contains(peer.fingerprint()));
  }

  private boolean isIssuedByCa(X509Certificate certificate) {
    try {
      PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(ca, null)));
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(clock.instant()));
      CertPath path =
          CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate));
      CertPathValidator.getInstance("PKIX").validate(path, parameters);
      EcKeys.requireP256(certificate.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static boolean hasExpectedUsage(X509Certificate certificate, CertificateRole role) {
    try {
      List<String> usages = certificate.getExtendedKeyUsage();
      return certificate.getBasicConstraints() < 0
          && usages != null
          && usages.equals(X509Certificates.usages(role));
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
