package org.personalcontainers.acme.dns;

import org.personalcontainers.core.value.DomainName;

/**
 * The TXT record of a DNS-01 challenge.
 *
 * @param domain the domain that is validated
 */
public record ChallengeRecord(DomainName domain, String text) {
  /** Returns the record name (RFC 8555, section 8.4). */
  public String name() {
    return "_acme-challenge." + domain;
  }

  /** Returns the record name relative to the zone. */
  String nameIn(DomainName zone) {
    return name().substring(0, name().length() - zone.value().length() - 1);
  }
}
