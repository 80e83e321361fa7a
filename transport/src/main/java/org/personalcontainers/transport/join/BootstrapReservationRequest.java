package org.personalcontainers.transport.join;

import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.transport.identity.KeyFingerprint;

/**
 * A manager's request to its local agent to claim all these nodes. They are claimed in name order,
 * so the first common node decides between concurrent proposers and no deadlock is possible.
 */
public record BootstrapReservationRequest(
    BootstrapClaim claim, SortedMap<NodeName, KeyFingerprint> nodes) {
  public BootstrapReservationRequest {
    nodes = SortedCopies.copy(new TreeMap<>(nodes));
  }
}
