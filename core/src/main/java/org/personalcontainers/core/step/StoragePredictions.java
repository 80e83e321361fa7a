package org.personalcontainers.core.step;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/** The changes to a status from which storage steps build their predictions. */
final class StoragePredictions {
  private StoragePredictions() {}

  static GlusterPeer connectedPeer(PeerId id, NodeName name) {
    return new GlusterPeer(
        id, name.value(), GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
  }

  static NodeStatus withPool(NodeStatus status, PeerId self, SortedMap<PeerId, GlusterPeer> peers) {
    return status.withPool(Fact.known(new GlusterPool(self, peers)));
  }

  static Brick online(Brick brick) {
    return new Brick(brick.host(), brick.path(), Brick.State.ONLINE);
  }

  /** Returns the volume with changed bricks, all self-heal daemons running and nothing to heal. */
  static GlusterVolume.Builder healed(GlusterVolume volume, UnaryOperator<Brick> change) {
    return volume.toBuilder()
        .bricks(volume.bricks().stream().map(change).toList())
        .pendingHeals(Fact.known(0))
        .selfHealOffline(Optional.empty());
  }

  static Optional<MountStatus> mountAt(NodeStatus status, HostPath mountPoint) {
    return status.mounts().ifKnown().map(mounts -> mounts.get(mountPoint));
  }

  static NodeStatus withMount(
      NodeStatus status, HostPath mountPoint, MountStatus.Source source, MountStatus.Tree tree) {
    MountStatus mount = new MountStatus(source, MountStatus.Health.RESPONSIVE, tree);
    return status.withMounts(status.mounts().map(all -> SortedCopies.with(all, mountPoint, mount)));
  }
}
