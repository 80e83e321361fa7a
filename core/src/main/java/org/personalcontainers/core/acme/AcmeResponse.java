package org.personalcontainers.core.acme;

import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.value.SortedCopies;

/** The response of the ACME client process. */
public sealed interface AcmeResponse {
  /**
   * The order was created.
   *
   * @param keyAuthorizations the HTTP-01 responses by token; empty for DNS-01 or if the domain is
   *     already validated
   */
  record OrderCreated(URI order, SortedMap<ChallengeToken, String> keyAuthorizations)
      implements AcmeResponse {
    public OrderCreated {
      keyAuthorizations = SortedCopies.copy(keyAuthorizations);
    }
  }

  /**
   * The certificate was issued.
   *
   * @param chain the certificate chain in PEM
   */
  record Issued(String chain, String issuer, Instant from, Instant until) implements AcmeResponse {}

  /**
   * The ACME server rejected the request.
   *
   * @param retryAfter the earliest time at which a retry can succeed
   */
  record Rejected(String problem, Optional<Instant> retryAfter) implements AcmeResponse {}

  /**
   * The ACME server neither accepted nor rejected the request, so it does not count against rate
   * limits.
   */
  record Inconclusive(String problem) implements AcmeResponse {}
}
