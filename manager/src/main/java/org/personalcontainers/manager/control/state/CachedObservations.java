package org.personalcontainers.manager.control.state;

import java.time.Duration;
import java.util.SortedMap;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The last observations broadcast by a leader. A manager displays them when it has none of its own,
 * but never acts on them.
 *
 * @param source the leader's node
 * @param age the time since they were received
 */
public record CachedObservations(
    NodeName source, SortedMap<NodeName, Observation> nodes, Duration age) {
  /** An idle leader broadcasts every 30 seconds. */
  private static final Duration MAX_RECENT_AGE = Duration.ofSeconds(45);

  public CachedObservations {
    nodes = SortedCopies.copy(nodes);
  }

  public boolean isRecent() {
    return age.compareTo(MAX_RECENT_AGE) < 0;
  }
}
