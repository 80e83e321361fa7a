package org.personalcontainers.core.status;

import java.util.SortedSet;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A reason why a stack would not come back after the loss of a node.
 *
 * @param nodes the loss of any of these has this effect
 */
public record FailoverObstacle(Cause cause, SortedSet<NodeName> nodes, String message) {
  public FailoverObstacle {
    nodes = SortedCopies.copy(nodes);
  }

  /** The causes. The first four are the user's choice. */
  public enum Cause {
    TOO_FEW_NODES,
    LOCAL_DATA,
    CONSTRAINT,
    PULL_TURNED_OFF,
    NODE_UNAVAILABLE,
    HEAL_PENDING,
    IMAGE_PULLING,
    IMAGE_MISSING,
    MEMORY
  }
}
