package org.personalcontainers.core.check;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.PeerId;
import org.personalcontainers.core.step.StorageStep;

/**
 * Checks that a peer is only reset if it belongs to the cluster's pool and another peer has the
 * same volumes.
 */
record PeerResetRules(ValidationContext context, ViolationCollector violations) {
  void check(StorageStep.ResetPeer reset, NodeStatus status) {
    Optional<GlusterPool> pool = violations.requireKnown(status.pool(), "pool status", reset);
    if (pool.isPresent()) {
      checkPool(reset, pool.get());
    }
    var volumes = violations.requireKnown(status.volumes(), "volume list", reset);
    if (volumes.isPresent() && !reset.volumes().containsAll(volumes.get().keySet())) {
      violations.add(PlanInvariant.ID_MISMATCH, reset, "it has volumes " + volumes.get().keySet());
    }
    if (volumes.isPresent() && !isKnownToOtherPeer(reset.node(), volumes.get())) {
      violations.add(
          PlanInvariant.POOL_QUORUM_UNCERTAIN, reset, "no peer with quorum has all of its volumes");
    }
  }

  private void checkPool(StorageStep.ResetPeer reset, GlusterPool pool) {
    if (!pool.self().equals(reset.expected())) {
      violations.add(PlanInvariant.ID_MISMATCH, reset, "its peer UUID is " + pool.self());
    }
    for (PeerId peer : pool.peers().keySet()) {
      if (!context.ledger().peers().containsValue(peer)) {
        violations.add(
            PlanInvariant.ID_MISMATCH, reset, "it has peer " + peer + ", which belongs to no node");
      }
    }
  }

  /** Returns whether another peer has quorum and reports the same volumes. */
  private boolean isKnownToOtherPeer(NodeName node, Map<VolumeName, GlusterVolume> volumes) {
    for (NodeStatus other : context.statuses()) {
      if (!other.node().equals(node) && hasQuorum(other) && hasAllVolumes(other, volumes)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasQuorum(NodeStatus other) {
    return other.pool() instanceof Fact.Known<GlusterPool>(GlusterPool pool)
        && context.isRecorded(other.node(), pool.self())
        && 2 * PoolRules.connected(pool) > pool.peers().size() + 1;
  }

  private static boolean hasAllVolumes(NodeStatus other, Map<VolumeName, GlusterVolume> volumes) {
    for (GlusterVolume volume : volumes.values()) {
      boolean known =
          ValidationContext.volume(other, volume.name())
              .filter(v -> v.id().equals(volume.id()))
              .isPresent();
      if (!known) {
        return false;
      }
    }
    return true;
  }
}
