package org.personalcontainers.core.spec;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The DNS settings of the ingress.
 *
 * @param zones the zones whose records the cluster can change
 * @param wildcards the domains that get a wildcard certificate
 */
public record DnsSpec(SortedMap<DomainName, DnsZone> zones, SortedSet<DomainName> wildcards) {
  public DnsSpec {
    zones = SortedCopies.copy(zones);
    wildcards = SortedCopies.copy(wildcards);
  }

  /** Returns the most specific zone that contains the domain. */
  public Optional<DomainName> zoneOf(DomainName domain) {
    return zones.keySet().stream()
        .filter(zone -> domain.isIn(zone))
        .max(Comparator.comparingInt(zone -> zone.value().length()));
  }

  /** Returns a zone, which must exist. */
  public DnsZone zone(DomainName zone) {
    return Optional.ofNullable(zones.get(zone)).orElseThrow();
  }

  /** Returns the zones that use the secret. */
  public List<DomainName> zonesUsing(SecretName secret) {
    return zones.keySet().stream().filter(zone -> zone(zone).secret().equals(secret)).toList();
  }
}
