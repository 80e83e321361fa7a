package org.personalcontainers.manager.workload.certificates;

import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsZone;
import org.personalcontainers.core.spec.DynamicDnsSpec;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.value.DomainName;

/** Selects the ACME challenge type for a name. */
record ChallengeSelector(IngressSpec ingress, StoredDnsCredentials credentials) {
  /** The selected challenge, or the reason why none is possible. */
  sealed interface Selection {
    /** The ACME server sends a request to the ingress nodes. */
    record Http01() implements Selection {}

    record Dns01(SolverConfig.Dns solver) implements Selection {}

    record Blocked(String problem) implements Selection {}
  }

  Selection select(CertificateDomain name, boolean isInternal) {
    boolean usesHttp =
        isInternal ? ingress.usesHttpForInternalNames() : ingress.challenge() == Challenge.HTTP;
    if (usesHttp && !name.isWildcard() && (isInternal || !hasLanRecord(name))) {
      return new Selection.Http01();
    }
    return ingress
        .dns()
        .flatMap(dns -> dns.zoneOf(name.domain()).map(zone -> inZone(zone, dns.zone(zone))))
        .orElseGet(() ->
            new Selection.Blocked(
                "the DNS challenge for %s needs a DNS zone; add the zone that contains %s to ingress.zones in cluster.yml"
                    .formatted(name, name.domain())));
  }

  /** The ACME server cannot reach a name whose record has the cluster's LAN address. */
  private boolean hasLanRecord(CertificateDomain name) {
    return ingress
            .dynamicDns()
            .filter(it -> it.enabled() && it.address() == DynamicDnsSpec.Address.LAN)
            .isPresent()
        && ingress.dns().flatMap(dns -> dns.zoneOf(name.domain())).isPresent();
  }

  private Selection inZone(DomainName zone, DnsZone config) {
    return credentials
        .find(config.secret())
        .map(secret -> withSecret(zone, config, secret))
        .orElseGet(() ->
            new Selection.Blocked(
                "secret \"%s\" not found; to create it, run: pcctl secret set %s"
                    .formatted(config.secret(), config.secret())));
  }

  private static Selection withSecret(DomainName zone, DnsZone config, String secret) {
    try {
      return new Selection.Dns01(
          new SolverConfig.Dns(zone, config.provider(), new DnsCredential(secret)));
    } catch (IllegalArgumentException invalid) {
      return new Selection.Blocked(
          "secret \"%s\" is not a valid DNS credential: %s; to set it again, run: pcctl secret set %s"
              .formatted(config.secret(), invalid.getMessage(), config.secret()));
    }
  }
}
