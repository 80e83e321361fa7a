package org.personalcontainers.core.step;

import static org.personalcontainers.core.step.StoragePredictions.connectedPeer;
import static org.personalcontainers.core.step.StoragePredictions.withPool;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.volume.PeerId;

/** A step that runs as a pool-wide Gluster transaction. Its node runs the command. */
public sealed interface PoolStep extends StorageStep
    permits PoolStep.ProbePeer, PoolStep.DetachPeer, VolumeStep, BrickStep {
  @Override
  default Set<StepLock> locks() {
    return Set.of(StepLock.of(StepLock.Kind.POOL));
  }

  /** Adds a node to the pool under its node name, which all peers use. */
  record ProbePeer(NodeName node, NodeName peer, PeerId expected) implements PoolStep {

    @Override
    public String action() {
      return "add " + peer + " to the Gluster pool";
    }

    /** The two pools merge, and the side that has volumes shares them with the other. */
    @Override
    public void predict(PredictedState state) {
      TreeMap<PeerId, GlusterPeer> all = new TreeMap<>(state.pool(node).peers());
      all.putAll(state.pool(peer).peers());
      for (NodeName side : List.of(node, peer)) {
        all.put(state.pool(side).self(), connectedPeer(state.pool(side).self(), side));
      }
      var volumes = state.volumes(state.volumes(peer).isEmpty() ? node : peer);
      state.updateAll(status ->
          status
              .pool()
              .ifKnown()
              .map(GlusterPool::self)
              .filter(all::containsKey)
              .map(self ->
                  withPool(status, self, SortedCopies.without(all, self))
                      .withVolumes(Fact.known(volumes)))
              .orElse(status));
    }
  }

  /** Removes a node without bricks from the pool. The node can be down. */
  record DetachPeer(NodeName node, NodeName peer, PeerId expected) implements PoolStep {
    @Override
    public String action() {
      return "remove " + peer + " from the Gluster pool";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateAll(status ->
          status.withPool(
              status
                  .pool()
                  .map(pool ->
                      new GlusterPool(pool.self(), SortedCopies.without(pool.peers(), expected)))));
    }
  }
}
