package org.personalcontainers.core.spec;

import java.util.SortedSet;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/** Selects the nodes that should be swarm managers. */
public sealed interface ManagerSelection {
  /**
   * Derives the count from the cluster size. Existing managers are kept, and new ones are chosen in
   * name order.
   */
  record Auto() implements ManagerSelection {}

  /** Selects exactly these nodes. */
  record Listed(SortedSet<NodeName> nodes) implements ManagerSelection {
    public Listed {
      nodes = SortedCopies.copy(nodes);
    }
  }

  /** Returns the number of managers for a cluster size: 1, 3 or 5. */
  static int countFor(int nodes) {
    if (nodes < 3) {
      return 1;
    }
    return nodes < 7 ? 3 : 5;
  }
}
