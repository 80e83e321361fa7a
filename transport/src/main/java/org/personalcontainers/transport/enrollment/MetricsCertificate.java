package org.personalcontainers.transport.enrollment;

import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * The certificate that an agent obtains from a manager for a Prometheus on its node, with the
 * cluster CA, both in PEM. It belongs to no user and cannot be revoked, so it expires soon.
 */
public record MetricsCertificate(String certificate, String ca) {
  /** Accepts a POST request whose body is a public key in DER. */
  public static final String PATH = "/metrics/certificate";

  public static final String NAME = "personal-containers.prometheus";
  public static final Duration RENEW_BEFORE = Duration.ofDays(4);
  private static final Duration LIFETIME = Duration.ofDays(7);

  public static MetricsCertificate issue(ClusterCa ca, PublicKey key, Instant now) {
    return new MetricsCertificate(
        CertificatePemCodec.encode(
            ca.issue(key, CertificateRole.METRICS, NAME, now.plus(LIFETIME))),
        CertificatePemCodec.encode(ca.certificate()));
  }

  public TlsIdentity withKey(TlsIdentity key) {
    return key.withCertificate(
        CertificatePemCodec.decode(certificate), CertificatePemCodec.decode(ca));
  }
}
