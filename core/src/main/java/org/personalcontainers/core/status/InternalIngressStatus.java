package org.personalcontainers.core.status;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The internal entry point on one node.
 *
 * @param listening the addresses on which the agent accepts connections
 * @param problem why the agent cannot listen on an address that the node has
 */
public record InternalIngressStatus(
    InternalIngress config, SortedSet<IpAddress> listening, Optional<String> problem) {
  public InternalIngressStatus {
    listening = SortedCopies.copy(listening);
  }

  /** Returns the status of a node that does not have the address. */
  public static InternalIngressStatus idle(InternalIngress config) {
    return new InternalIngressStatus(config, new TreeSet<>(), Optional.empty());
  }
}
