package org.personalcontainers.gluster.plan;

import java.util.Optional;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;

/** Checks whether all members have completed their handshake with a node that rejoined the pool. */
record PeerHandshakeCheck(PlanningInput input, PoolView pool) {
  /**
   * Gluster rejects a brick on a node until every member that takes part in the transaction is
   * connected to it.
   */
  Optional<String> unfinished(NodeName node) {
    return pool.members().stream()
        .filter(member -> !member.equals(node) && takesPart(member))
        .filter(member -> !pool.isConnected(member, node) && !arePartitioned(member, node))
        .findFirst()
        .map(member -> member + " to complete its peer handshake with " + node);
  }

  private boolean takesPart(NodeName member) {
    return pool.view(member).isPresent()
        && pool.coordinator()
            .filter(
                coordinator -> coordinator.equals(member) || pool.isConnected(coordinator, member))
            .isPresent();
  }

  /** If neither node reaches the other, a transaction started by one of them skips the other. */
  private boolean arePartitioned(NodeName one, NodeName other) {
    return isDisconnected(one, other) && isDisconnected(other, one);
  }

  private boolean isDisconnected(NodeName member, NodeName other) {
    PeerId id = input.ledger().peers().get(other);
    return id != null
        && pool.view(member)
            .map(observed -> observed.peers().get(id))
            .filter(peer -> peer.connection() == GlusterPeer.Connection.DISCONNECTED)
            .isPresent();
  }
}
