package org.personalcontainers.core.status;

import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The rules with which a node keeps lost nodes away from its bricks.
 *
 * @param generation increases whenever the fenced nodes change; a node refuses an older fence
 * @param allowed the only addresses that can reach the bricks while any node is fenced
 */
public record BrickFence(long generation, SortedSet<NodeName> nodes, SortedSet<IpAddress> allowed) {
  public static final BrickFence NONE = new BrickFence(0, new TreeSet<>(), new TreeSet<>());

  public BrickFence {
    nodes = SortedCopies.copy(nodes);
    allowed = SortedCopies.copy(allowed);
  }
}
