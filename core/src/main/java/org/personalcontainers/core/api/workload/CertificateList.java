package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.value.NodeName;

/**
 * The required and the issued certificates.
 *
 * @param emailConfigured whether cluster.yml sets ingress.email, without which nothing is ordered
 */
public record CertificateList(List<Item> certificates, boolean emailConfigured) {
  public CertificateList {
    certificates = List.copyOf(certificates);
  }

  /**
   * The status of one certificate.
   *
   * @param issued empty if it has not been issued yet
   * @param problem why the last order failed; empty if it did not fail
   * @param next when the next order or renewal is due
   */
  public record Item(
      CertificateDomain name,
      State state,
      Optional<IssuedCertificate> issued,
      String problem,
      Optional<Instant> next) {}

  /**
   * A certificate that the ACME server has issued.
   *
   * @param installed the nodes that have it
   * @param missing the nodes that should have it but do not, or are unreachable
   */
  public record IssuedCertificate(
      String issuer, Instant expires, List<NodeName> installed, List<NodeName> missing) {
    public IssuedCertificate {
      installed = List.copyOf(installed);
      missing = List.copyOf(missing);
    }
  }

  /** The state of a certificate. */
  public enum State {
    /** Issued and not yet due for renewal. */
    VALID,
    /** An order is in progress. */
    PENDING,
    /** The last order failed, and the next attempt is delayed. */
    FAILED,
    /** No running service uses the name any more, so the certificate is not renewed. */
    UNUSED
  }
}
