package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.DnsZone;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.spec.TsigAlgorithm;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.TsigKeyName;

/** Generates all valid combinations of challenge type and DNS settings. */
record DnsArbitraries(Challenge challenge, Optional<DnsSpec> dns) {
  static Arbitrary<DnsArbitraries> any() {
    return Combinators.combine(Arbitraries.of(Challenge.class), dnsSpecs().optional())
        .as((challenge, dns) ->
            new DnsArbitraries(dns.isEmpty() ? Challenge.HTTP : challenge, dns));
  }

  private static Arbitrary<DnsSpec> dnsSpecs() {
    Arbitrary<DomainName> domains =
        Arbitraries.of("example.org", "home.example.org", "1.e5").map(DomainName::new);
    return Arbitraries.maps(domains, zones())
        .ofMinSize(1)
        .flatMap(zones ->
            Arbitraries.of(zones.keySet())
                .set()
                .map(
                    wildcardZones -> new DnsSpec(new TreeMap<>(zones), subdomains(wildcardZones))));
  }

  private static TreeSet<DomainName> subdomains(Iterable<DomainName> zones) {
    TreeSet<DomainName> domains = new TreeSet<>();
    for (DomainName zone : zones) {
      domains.add(new DomainName("a." + zone));
    }
    return domains;
  }

  private static Arbitrary<DnsZone> zones() {
    Arbitrary<DnsProvider> providers =
        Arbitraries.oneOf(
            Arbitraries.of(new DnsProvider.Cloudflare(), new DnsProvider.DigitalOcean()),
            servers());
    Arbitrary<SecretName> secrets =
        Arbitraries.of("dns_token", "1e3", "no", "A.b-c").map(SecretName::new);
    return Combinators.combine(providers, secrets).as(DnsZone::new);
  }

  private static Arbitrary<DnsProvider> servers() {
    return Combinators.combine(
            Arbitraries.of("192.168.7.5", "fd00::5").map(IpAddress::new),
            Arbitraries.of("acme", "0x1f", "a_b.example.org").map(TsigKeyName::new),
            Arbitraries.of(TsigAlgorithm.class))
        .as(DnsProvider.Rfc2136::new);
  }
}
