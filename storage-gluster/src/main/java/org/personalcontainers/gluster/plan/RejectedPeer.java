package org.personalcontainers.gluster.plan;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.PeerId;
import org.personalcontainers.core.step.StorageStep;

/**
 * Repairs a glusterd that is rejected by its peers, isolated by an interrupted probe, or has a
 * different UUID than the ledger. Gluster never recovers from this by itself. After its state is
 * reset, the daemon rejoins like a node with a wiped disk.
 */
record RejectedPeer(PlanningInput input, PoolView pool, PlanBuilder builder) {
  /**
   * Plans the reset if no information is lost by it; otherwise reports the fallback reason to the
   * operator.
   */
  void planReset(PlanSubject subject, NodeName node, Reason fallback) {
    Optional<GlusterPool> nodeView = pool.view(node);
    Optional<SortedMap<VolumeName, GlusterVolume>> volumes = input.known(node, NodeStatus::volumes);
    if (nodeView.isPresent()
        && hasOnlyClusterPeers(nodeView.get())
        && volumes.filter(known -> poolHasVolumes(node, known)).isPresent()) {
      PeerId self = nodeView.get().self();
      builder.add(subject, new StorageStep.ResetPeer(node, self, names(volumes.get())));
    } else {
      builder.addWaiting(subject, node, fallback);
    }
  }

  private static SortedSet<VolumeName> names(SortedMap<VolumeName, GlusterVolume> volumes) {
    return new TreeSet<>(volumes.keySet());
  }

  /** Returns true if all its peers belong to this cluster. The state of another pool is unknown. */
  private boolean hasOnlyClusterPeers(GlusterPool nodeView) {
    return input.ledger().peers().values().containsAll(nodeView.peers().keySet());
  }

  /**
   * Returns true if the pool has a majority without the node and has every volume that the node
   * has.
   */
  private boolean poolHasVolumes(NodeName node, SortedMap<VolumeName, GlusterVolume> volumes) {
    Optional<NodeName> coordinator = pool.coordinator().filter(member -> !member.equals(node));
    return coordinator.isPresent()
        && pool.missingQuorum(coordinator.get()).isEmpty()
        && volumes.values().stream().allMatch(volume -> hasVolume(coordinator.get(), volume));
  }

  private boolean hasVolume(NodeName member, GlusterVolume volume) {
    return pool.volume(member, volume.name())
        .filter(observed -> observed.id().equals(volume.id()))
        .isPresent();
  }
}
