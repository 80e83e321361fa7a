package org.personalcontainers.core.acme;

import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SortedCopies;

/** How to solve the challenges of an order. */
public sealed interface SolverConfig {
  /**
   * HTTP-01: the ACME server sends requests to the ingress nodes.
   *
   * @param keyAuthorizations the response for each token
   * @param ingressAddresses the ingress addresses; they are checked first, because ACME servers
   *     rate-limit failed validations
   */
  record Http(SortedMap<ChallengeToken, String> keyAuthorizations, List<IpAddress> ingressAddresses)
      implements SolverConfig {
    public Http {
      keyAuthorizations = SortedCopies.copy(keyAuthorizations);
      ingressAddresses = List.copyOf(ingressAddresses);
    }
  }

  /** DNS-01: the ACME server queries a temporary TXT record. */
  record Dns(DomainName zone, DnsProvider provider, DnsCredential credential)
      implements SolverConfig {}
}
