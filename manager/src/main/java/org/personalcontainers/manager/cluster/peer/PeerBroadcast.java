package org.personalcontainers.manager.cluster.peer;

import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/** A message from one manager to all others. */
public sealed interface PeerBroadcast {
  JsonCodec<PeerBroadcast> CODEC = JsonCodec.large(PeerBroadcast.class);

  /**
   * The leader's observations.
   *
   * @param changed the observations that differ from the previous broadcast
   * @param nodes all observed nodes
   */
  record Observations(
      long term, SortedMap<NodeName, Observation> changed, SortedSet<NodeName> nodes)
      implements PeerBroadcast {
    public Observations {
      changed = SortedCopies.copy(changed);
      nodes = SortedCopies.copy(nodes);
    }
  }
}
