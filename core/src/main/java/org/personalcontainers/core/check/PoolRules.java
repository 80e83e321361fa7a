package org.personalcontainers.core.check;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * Checks Gluster pool transactions. During a partition, Gluster accepts commands on both sides and
 * later loses one side's volumes. A command therefore requires quorum, and must not run while a
 * daemon might still list an unreachable peer as connected.
 */
record PoolRules(ValidationContext context, ViolationCollector violations) {
  /** In measurements, glusterd took 20 to 25 s to detect that a peer was cut off. */
  private static final Duration DISCONNECT_DETECTION_TIME = Duration.ofSeconds(25);

  void check(PoolStep step, NodeStatus status) {
    Optional<GlusterPool> pool = violations.requireKnown(status.pool(), "pool status", step);
    if (pool.isPresent()) {
      if (!isRejoiningEmpty(step, status)) {
        checkQuorum(step, pool.get());
      }
      checkUnreachablePeers(step, pool.get());
    }
  }

  /**
   * A daemon without peers and volumes only receives the pool's configuration and cannot overwrite
   * it.
   */
  private boolean isRejoiningEmpty(PoolStep step, NodeStatus status) {
    return step instanceof PoolStep.ProbePeer probe
        && PeerProbeRules.isRejoin(context, probe, status)
        && status.volumes().ifKnown().filter(volumes -> volumes.isEmpty()).isPresent();
  }

  private void checkQuorum(PoolStep step, GlusterPool pool) {
    Set<PeerId> members = members(pool);
    int connected = connected(pool);
    if (2 * connected <= members.size()) {
      violations.add(
          PlanInvariant.POOL_QUORUM_UNCERTAIN,
          step,
          step.node() + " is connected to " + connected + " of " + members.size() + " members");
    }
  }

  /**
   * Includes the peers that have recorded bricks, because a daemon that lost its disk lists no
   * peers.
   */
  private Set<PeerId> members(GlusterPool pool) {
    Set<PeerId> members = new HashSet<>(pool.peers().keySet());
    members.add(pool.self());
    for (VolumeRecord record : context.ledger().volumes().values()) {
      if (record instanceof VolumeRecord.Created created) {
        for (BrickLocation brick : created.bricks()) {
          Optional.ofNullable(context.ledger().peers().get(brick.node())).ifPresent(members::add);
        }
      }
    }
    members.removeIf(context.ledger()::isLostPeer);
    return members;
  }

  static int connected(GlusterPool pool) {
    int connected = 1;
    for (GlusterPeer peer : pool.peers().values()) {
      if (peer.connection() == GlusterPeer.Connection.CONNECTED
          && peer.state() != GlusterPeer.State.REJECTED) {
        connected++;
      }
    }
    return connected;
  }

  private void checkUnreachablePeers(PoolStep step, GlusterPool pool) {
    for (Map.Entry<NodeName, Observation> entry : context.observations()) {
      if (entry.getValue()
              instanceof Observation.Unreachable(var reason, Duration unreachableFor, _)
          && unreachableFor.compareTo(DISCONNECT_DETECTION_TIME) < 0
          && isPeer(entry.getKey(), pool)) {
        violations.add(
            PlanInvariant.POOL_QUORUM_UNCERTAIN,
            step,
            entry.getKey() + " has been unreachable for only " + unreachableFor);
      }
    }
  }

  private boolean isPeer(NodeName node, GlusterPool pool) {
    PeerId recorded = context.ledger().peers().get(node);
    return recorded != null && pool.peers().containsKey(recorded);
  }
}
