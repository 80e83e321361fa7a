package org.personalcontainers.manager.workload.certificates;

import java.time.Instant;
import org.personalcontainers.core.cert.TlsCertificate;

/** An issued certificate. */
public record CertificateRecord(
    TlsCertificate certificate, String issuer, Instant notBefore, Instant notAfter) {
  private static final String LETS_ENCRYPT = "Let's Encrypt";

  /** The prefix of Let's Encrypt's staging issuers. */
  private static final String STAGING_MARKER = "(STAGING)";

  /**
   * Returns whether this certificate can be served instead of the other until that one expires. A
   * staging certificate never supersedes a trusted one. Neither does an older certificate, because
   * the newer one was ordered deliberately.
   */
  boolean supersedes(CertificateRecord other) {
    return notAfter.isAfter(other.notAfter)
        && !notBefore.isBefore(other.notBefore)
        && (!isStaging() || other.isStaging());
  }

  /** A staging certificate never replaces a valid trusted one. */
  boolean canReplace(CertificateRecord other, Instant now) {
    return !isStaging() || other.isStaging() || now.isAfter(other.notAfter);
  }

  boolean isLetsEncryptProduction() {
    return issuer.contains(LETS_ENCRYPT) && !isStaging();
  }

  /** Returns whether a staging server issued this certificate. Browsers do not trust it. */
  boolean isStaging() {
    return issuer.contains(STAGING_MARKER);
  }
}
