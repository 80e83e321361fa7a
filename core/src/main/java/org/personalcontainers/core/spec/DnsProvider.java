package org.personalcontainers.core.spec;

import java.util.Optional;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.TsigKeyName;

/** The provider that hosts a DNS zone and accepts updates to it. */
public sealed interface DnsProvider {
  /** The Cloudflare API. */
  record Cloudflare() implements DnsProvider {}

  /** The DigitalOcean API. */
  record DigitalOcean() implements DnsProvider {}

  /** The DuckDNS API. A zone is one name, such as home.duckdns.org. */
  record DuckDns() implements DnsProvider {
    public static final DomainName PARENT = new DomainName("duckdns.org");

    /** Returns the registered name that contains the domain, or empty if it is not at DuckDNS. */
    public static Optional<DomainName> zoneOf(DomainName domain) {
      return Optional.of(domain)
          .filter(it -> it.isIn(PARENT) && !it.equals(PARENT))
          .map(it -> it.lastLabels(3));
    }
  }

  /**
   * A name server that accepts RFC 2136 updates.
   *
   * @param key the TSIG key that signs updates
   */
  record Rfc2136(IpAddress server, TsigKeyName key, TsigAlgorithm algorithm)
      implements DnsProvider {}
}
