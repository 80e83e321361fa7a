package org.personalcontainers.core.cert;

import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.StringValue;

/** The name that a certificate is issued for: a domain or a wildcard. */
public record CertificateDomain(String value) implements StringValue<CertificateDomain> {
  private static final String WILDCARD_PREFIX = "*.";

  public CertificateDomain {
    var _ = domain(value);
  }

  public static CertificateDomain wildcard(DomainName domain) {
    return new CertificateDomain(WILDCARD_PREFIX + domain);
  }

  private static DomainName domain(String value) {
    return new DomainName(
        value.startsWith(WILDCARD_PREFIX) ? value.substring(WILDCARD_PREFIX.length()) : value);
  }

  /** Returns the domain without the wildcard prefix. */
  public DomainName domain() {
    return domain(value);
  }

  public boolean isWildcard() {
    return value.startsWith(WILDCARD_PREFIX);
  }

  /**
   * Returns whether a certificate for this name is also valid for the other name. A wildcard
   * matches one label.
   */
  public boolean covers(CertificateDomain other) {
    return equals(other)
        || (isWildcard()
            && !other.isWildcard()
            && other.value.substring(other.value.indexOf('.') + 1).equals(domain().value()));
  }

  @Override
  public String toString() {
    return value;
  }
}
