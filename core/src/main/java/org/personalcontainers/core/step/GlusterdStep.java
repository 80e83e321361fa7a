package org.personalcontainers.core.step;

import static org.personalcontainers.core.step.StoragePredictions.connectedPeer;
import static org.personalcontainers.core.step.StoragePredictions.healed;
import static org.personalcontainers.core.step.StoragePredictions.online;
import static org.personalcontainers.core.step.StoragePredictions.withPool;

import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** A step that repairs or restarts one node's Gluster daemon, without a pool transaction. */
public sealed interface GlusterdStep extends StorageStep {
  /** Restores the peer UUID that the pool has on record for a node that lost its system disk. */
  record RestorePeer(NodeName node, PeerId found, PeerId restored) implements GlusterdStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GLUSTERD));
    }

    @Override
    public Impact impact() {
      return Impact.DESTRUCTIVE;
    }

    @Override
    public String action() {
      return "restore Gluster peer UUID " + restored;
    }

    @Override
    public void predict(PredictedState state) {
      state.update(node, status -> withPool(status, restored, new TreeMap<>()));
    }
  }

  /**
   * Clears the peers and volumes of a Gluster daemon that is out of sync with its pool. Its UUID
   * and its bricks are kept. Volume configuration that only this daemon had is lost.
   *
   * @param volumes all volumes that the daemon is expected to have; the step is stale if it has
   *     others
   */
  record ResetPeer(NodeName node, PeerId expected, SortedSet<VolumeName> volumes)
      implements GlusterdStep {
    public ResetPeer {
      volumes = SortedCopies.copy(volumes);
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GLUSTERD), StepLock.of(StepLock.Kind.POOL));
    }

    @Override
    public Impact impact() {
      return volumes.isEmpty() ? Impact.SAFE : Impact.DESTRUCTIVE;
    }

    @Override
    public String action() {
      return volumes.isEmpty()
          ? "reset the Gluster peer list"
          : "reset the Gluster peer list and the local configuration of volume "
              + volumes.stream().map(VolumeName::value).collect(Collectors.joining(", "))
              + " (bricks are kept)";
    }

    @Override
    public void predict(PredictedState state) {
      state.update(
          node,
          status ->
              withPool(status, expected, new TreeMap<>()).withVolumes(Fact.known(new TreeMap<>())));
    }
  }

  /**
   * Removes the former swarm and Gluster state of a lost node that was admitted again. Its brick
   * directories are kept. The step is stale if the node has another peer UUID.
   *
   * @param peer empty if the cluster has no Gluster volumes
   */
  record ResetLostNode(NodeName node, Optional<PeerId> peer) implements GlusterdStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.DOCKER), StepLock.of(StepLock.Kind.GLUSTERD));
    }

    @Override
    public Impact impact() {
      return Impact.DESTRUCTIVE;
    }

    @Override
    public String action() {
      return "leave the swarm and the Gluster pool from before the recovery, which stops the node's"
          + " tasks (brick directories are kept)";
    }

    @Override
    public void predict(PredictedState state) {
      state.update(
          node,
          status ->
              peer.map(self -> withPool(status, self, new TreeMap<>()))
                  .orElse(status)
                  .withSwarm(Fact.known(new SwarmMembership.Inactive()))
                  .withVolumes(Fact.known(new TreeMap<>()))
                  .withMounts(Fact.known(new TreeMap<>())));
    }
  }

  /** Completes a peer handshake that was interrupted because one of the two daemons stopped. */
  record CompleteHandshake(NodeName node, NodeName peer, PeerId expected) implements GlusterdStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GLUSTERD), StepLock.of(StepLock.Kind.POOL));
    }

    @Override
    public String action() {
      return "complete the interrupted Gluster handshake with " + peer;
    }

    @Override
    public void predict(PredictedState state) {
      GlusterPool pool = state.pool(node);
      var peers = SortedCopies.with(pool.peers(), expected, connectedPeer(expected, peer));
      state.update(node, status -> withPool(status, pool.self(), peers));
    }
  }

  /** Starts only this node's brick of a started volume by restarting glusterd. */
  record StartBrick(NodeName node, VolumeName volume, VolumeId expected) implements GlusterdStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GLUSTERD), StepLock.of(StepLock.Kind.POOL));
    }

    @Override
    public String action() {
      return "start the local brick of volume " + volume;
    }

    @Override
    public void predict(PredictedState state) {
      PeerId host = state.ledger().peers().get(node);
      state.updateVolume(
          volume,
          current ->
              healed(current, brick -> brick.host().equals(host) ? online(brick) : brick).build());
    }
  }
}
