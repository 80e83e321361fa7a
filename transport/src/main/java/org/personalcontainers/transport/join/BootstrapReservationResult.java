package org.personalcontainers.transport.join;

import org.personalcontainers.core.value.NodeName;

/** The result of a {@link BootstrapReservationRequest}. Either all nodes are claimed or none. */
public sealed interface BootstrapReservationResult {
  record AllGranted() implements BootstrapReservationResult {}

  /** This node denied the claim. The claims already granted were released. */
  record Denied(NodeName node, BootstrapClaimResponse response)
      implements BootstrapReservationResult {}

  /** This node timed out or disconnected. The claims already granted were released. */
  record Unreachable(NodeName node) implements BootstrapReservationResult {}
}
