package org.personalcontainers.transport.join;

import java.time.Duration;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;

/**
 * Reserves a node for bootstrapping a cluster. A node grants one claim at a time.
 *
 * @param by the node that runs the bootstrap; a newer claim from it replaces its older one
 * @param ttl how long the claim is valid if no admission follows
 */
public record BootstrapClaim(
    ClusterName cluster, NodeName by, KeyFingerprint proposer, Nonce nonce, Duration ttl) {
  /** Bootstrap takes seconds, and a crashed proposer must not block others for long. */
  public static final Duration DEFAULT_TTL = Duration.ofMinutes(2);

  public BootstrapClaim {
    if (ttl.isNegative() || ttl.compareTo(Duration.ofMinutes(10)) > 0) {
      throw new IllegalArgumentException("the TTL of a claim must be between 0 and 10 minutes");
    }
  }
}
