package org.personalcontainers.core.api.monitoring;

import java.util.SortedMap;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/** The resource usage of each node in the last hour. */
public record RecentUsage(SortedMap<NodeName, ClusterUsage.History> nodes) {
  public RecentUsage {
    nodes = SortedCopies.copy(nodes);
  }
}
