package org.personalcontainers.core.step;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.MountStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.PeerId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.VolumeId;

/** Steps that change storage. A pool step names the peer that runs the Gluster command. */
public sealed interface StorageStep extends NodeStep {
  /** A step that runs as a pool-wide Gluster transaction. */
  sealed interface PoolStep extends StorageStep {
    @Override
    default Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.POOL));
    }
  }

  /** A step that needs the lock of a volume's mount on its node. */
  sealed interface MountStep extends StorageStep {
    VolumeName volume();

    @Override
    default Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.MOUNT, volume()));
    }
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

  /** Restores the peer UUID that the pool has on record for a node that lost its system disk. */
  record RestorePeer(NodeName node, PeerId found, PeerId restored) implements StorageStep {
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
      implements StorageStep {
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
  record ResetLostNode(NodeName node, Optional<PeerId> peer) implements StorageStep {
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
  record CompleteHandshake(NodeName node, NodeName peer, PeerId expected) implements StorageStep {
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

  /**
   * Creates an empty brick directory and its marker. The step is stale if a brick with that number
   * exists.
   */
  record CreateBrick(NodeName node, VolumeName volume, BrickLocation location)
      implements StorageStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.BRICKS, volume));
    }

    @Override
    public String action() {
      return "create empty directory " + location.path();
    }

    @Override
    public void predict(PredictedState state) {
      state.putBrick(location, volume, new BrickContent.Empty());
    }
  }

  /** Creates a volume from empty bricks. If the volume has an arbiter, it is the last brick. */
  record CreateVolume(
      NodeName node,
      VolumeName volume,
      List<BrickLocation> bricks,
      int arbiters,
      SortedMap<String, String> options)
      implements PoolStep {
    public CreateVolume {
      bricks = List.copyOf(bricks);
      options = SortedCopies.copy(options);
    }

    @Override
    public String action() {
      return "create volume " + volume + " with bricks " + BrickLocation.describe(bricks);
    }

    @Override
    public void predict(PredictedState state) {
      VolumeId id = new VolumeId("(new volume " + volume + ")");
      List<Brick> offline =
          bricks.stream().map(location -> state.brick(location, Brick.State.OFFLINE)).toList();
      GlusterVolume created =
          GlusterVolume.builder(volume, id, offline)
              .state(GlusterVolume.State.CREATED)
              .arbiters(arbiters)
              .options(options)
              .pendingHeals(Fact.unknown("the volume is not started yet"))
              .build();
      state.updateVolumes(all -> SortedCopies.with(all, volume, created));
      bricks.forEach(location -> state.putBrick(location, volume, new BrickContent.Claimed(id)));
    }
  }

  /**
   * Deletes a volume whose bricks lost their volume-id xattr in a power failure during creation.
   * Such a volume has never held data and cannot start.
   *
   * @param emptyBrick this node's brick; the step is stale if it does have the xattr
   */
  record DeleteIncompleteVolume(
      NodeName node, VolumeName volume, VolumeId expected, BrickLocation emptyBrick)
      implements PoolStep {

    @Override
    public String action() {
      return "delete empty volume " + volume + ", left incomplete by a power failure";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateVolumes(all -> SortedCopies.without(all, volume));
    }
  }

  /** Stops and deletes a volume, for an approved operation. The files remain in the bricks. */
  record DeleteVolume(NodeName node, VolumeName volume, VolumeId expected) implements PoolStep {
    @Override
    public String action() {
      return "stop and delete volume " + volume;
    }

    @Override
    public void predict(PredictedState state) {
      state.updateVolumes(all -> SortedCopies.without(all, volume));
    }
  }

  record SetVolumeOptions(
      NodeName node, VolumeName volume, VolumeId expected, SortedMap<String, String> options)
      implements PoolStep {
    public SetVolumeOptions {
      options = SortedCopies.copy(options);
    }

    @Override
    public String action() {
      return "set " + StepText.pairs(options) + " on volume " + volume;
    }

    @Override
    public void predict(PredictedState state) {
      state.updateVolume(
          volume,
          current -> {
            TreeMap<String, String> merged = new TreeMap<>(current.options());
            merged.putAll(options);
            return current.toBuilder().options(merged).build();
          });
    }
  }

  /** Starts a volume. If it is already started, starts its stopped bricks and self-heal daemons. */
  record StartVolume(NodeName node, VolumeName volume, VolumeId expected) implements PoolStep {

    @Override
    public String action() {
      return "start volume " + volume;
    }

    @Override
    public void predict(PredictedState state) {
      state.updateVolume(
          volume,
          current ->
              healed(current, brick -> brick.state() == Brick.State.UNKNOWN ? brick : online(brick))
                  .state(GlusterVolume.State.STARTED)
                  .build());
    }
  }

  /** Starts only this node's brick of a started volume by restarting glusterd. */
  record StartBrick(NodeName node, VolumeName volume, VolumeId expected) implements StorageStep {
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

  /**
   * Replaces a brick with a new, empty one. Data that only the old brick held is lost.
   *
   * @param formerPeers the ID of the old brick's node, if it has left the cluster
   */
  record ReplaceBrick(
      NodeName node,
      VolumeName volume,
      VolumeId expected,
      BrickLocation oldBrick,
      BrickLocation newBrick,
      ReplaceBrick.Loss loss,
      Optional<SortedMap<NodeName, PeerId>> formerPeers)
      implements PoolStep {

    /** The data that is lost with the old brick. */
    public enum Loss {
      REPLICA,
      /** The old brick exists but is empty and has no volume-id xattr. */
      NONE
    }

    @Override
    public Impact impact() {
      return switch (loss) {
        case REPLICA -> Impact.DESTRUCTIVE;
        case NONE -> Impact.SAFE;
      };
    }

    @Override
    public String action() {
      return (loss == ReplaceBrick.Loss.REPLICA ? "replace brick " : "replace blank brick ")
          + (oldBrick.node().equals(newBrick.node()) ? "" : oldBrick.node() + ":")
          + oldBrick.path()
          + " of volume "
          + volume
          + " with new empty brick "
          + newBrick.path();
    }

    @Override
    public void predict(PredictedState state) {
      Brick old = state.brick(oldBrick, Brick.State.ONLINE);
      Brick replacement = state.brick(newBrick, Brick.State.ONLINE);
      state.updateVolume(
          volume,
          current ->
              healed(current, brick -> online(brick).equals(old) ? replacement : brick).build());
      state.putBrick(newBrick, volume, new BrickContent.Claimed(expected));
    }
  }

  /**
   * Adds empty bricks to a started volume. Self-heal fills them. Gluster cannot add bricks to a
   * volume that has an arbiter.
   *
   * @param replicas the number of bricks afterwards
   * @param arbiters 1 if the last new brick is an arbiter
   */
  record AddBricks(
      NodeName node,
      VolumeName volume,
      VolumeId expected,
      List<BrickLocation> bricks,
      int replicas,
      int arbiters)
      implements PoolStep {
    public AddBricks {
      bricks = List.copyOf(bricks);
    }

    @Override
    public String action() {
      return "add %s%s to volume %s"
          .formatted(arbiters > 0 ? "arbiter " : "", BrickLocation.describe(bricks), volume);
    }

    @Override
    public void predict(PredictedState state) {
      List<Brick> added =
          bricks.stream().map(location -> state.brick(location, Brick.State.ONLINE)).toList();
      state.updateVolume(
          volume,
          current ->
              current.toBuilder()
                  .bricks(Stream.concat(current.bricks().stream(), added.stream()).toList())
                  .replicas(replicas)
                  .arbiters(arbiters)
                  .build());
      bricks.forEach(
          location -> state.putBrick(location, volume, new BrickContent.Claimed(expected)));
    }
  }

  /**
   * Removes bricks from a volume and keeps their directories. An arbiter must be among them.
   *
   * @param replicas the number of bricks afterwards
   * @param formerPeers the IDs of the bricks' nodes that have left the cluster
   */
  record RemoveBricks(
      NodeName node,
      VolumeName volume,
      VolumeId expected,
      List<BrickLocation> bricks,
      int replicas,
      RemoveBricks.Loss loss,
      Optional<SortedMap<NodeName, PeerId>> formerPeers)
      implements PoolStep {

    public RemoveBricks {
      bricks = List.copyOf(bricks);
    }

    /** What the volume loses with the bricks. */
    public enum Loss {
      /**
       * The volume has fewer copies afterwards, or the bricks could have data that no other has.
       */
      REPLICA,
      /** The bricks are on the lost nodes of the running recovery, which is the approval. */
      LOST_NODES,
      /** The bricks hold no data, or verified bricks have taken their place. */
      NONE
    }

    @Override
    public Impact impact() {
      return loss == RemoveBricks.Loss.REPLICA ? Impact.DESTRUCTIVE : Impact.DISRUPTIVE;
    }

    @Override
    public String action() {
      return "remove %s from volume %s, which leaves %s (no directory is deleted)"
          .formatted(
              BrickLocation.describe(bricks),
              volume,
              replicas == 1 ? "1 brick" : replicas + " bricks");
    }

    @Override
    public void predict(PredictedState state) {
      List<Brick> removed =
          bricks.stream().map(location -> state.brick(location, Brick.State.ONLINE)).toList();
      state.updateVolume(
          volume,
          current ->
              current.toBuilder()
                  .bricks(
                      current.bricks().stream().filter(b -> !removed.contains(online(b))).toList())
                  .replicas(replicas)
                  .arbiters(0)
                  .pendingHeals(Fact.known(0))
                  .build());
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

  /** Triggers self-heal now; Gluster would otherwise start it minutes later. */
  record HealVolume(NodeName node, VolumeName volume, VolumeId expected) implements PoolStep {

    @Override
    public String action() {
      return "heal volume " + volume;
    }

    @Override
    public void predict(PredictedState state) {
      state.updateVolume(volume, current -> healed(current, brick -> brick).build());
    }
  }

  /**
   * Mounts a volume. The mount waits for its source, Docker waits for the mount, and the mount
   * point is not writable while unmounted.
   */
  record MountVolume(
      NodeName node,
      VolumeName volume,
      HostPath mountPoint,
      MountStatus.Source source,
      List<NodeName> servers)
      implements MountStep {
    public MountVolume {
      servers = List.copyOf(servers);
    }

    @Override
    public String action() {
      return "mount volume "
          + volume
          + " at "
          + mountPoint
          + (source instanceof MountStatus.Source.Directory
              ? " (not shared with other nodes)"
              : "");
    }

    /** Directories that other nodes created in a replicated volume are visible immediately. */
    @Override
    public void predict(PredictedState state) {
      var complete =
          new MountStatus(source, MountStatus.Health.RESPONSIVE, MountStatus.Tree.COMPLETE);
      boolean hasDirectories =
          source instanceof MountStatus.Source.Volume
              && state.statuses().values().stream()
                  .anyMatch(status -> mountAt(status, mountPoint).equals(Optional.of(complete)));
      MountStatus.Tree tree =
          hasDirectories ? MountStatus.Tree.COMPLETE : MountStatus.Tree.INCOMPLETE;
      state.update(node, status -> withMount(status, mountPoint, source, tree));
    }
  }

  /**
   * Creates and starts a volume whose only brick is the directory of a local volume. No file is
   * changed.
   */
  record ConvertDirectory(
      NodeName node, VolumeName volume, BrickLocation directory, SortedMap<String, String> options)
      implements PoolStep {
    public ConvertDirectory {
      options = SortedCopies.copy(options);
    }

    @Override
    public String action() {
      return "create volume " + volume + " with the files in " + directory.path();
    }

    @Override
    public void predict(PredictedState state) {
      VolumeId id = new VolumeId("(new volume " + volume + ")");
      GlusterVolume started =
          GlusterVolume.builder(volume, id, List.of(state.brick(directory, Brick.State.ONLINE)))
              .state(GlusterVolume.State.STARTED)
              .options(options)
              .pendingHeals(Fact.known(0))
              .build();
      state.updateVolumes(all -> SortedCopies.with(all, volume, started));
      state.putBrick(directory, volume, new BrickContent.Claimed(id));
    }
  }

  /** Unmounts a local directory, so that no new container uses it. Running containers keep it. */
  record UnmountDirectory(NodeName node, VolumeName volume, HostPath mountPoint, HostPath directory)
      implements MountStep {
    @Override
    public String action() {
      return "unmount directory " + directory + " from " + mountPoint + " (its files are kept)";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateMounts(node, all -> SortedCopies.without(all, mountPoint));
    }
  }

  /**
   * Mounts a replicated volume in place of a local directory, and restarts the containers that use
   * the directory.
   */
  record SwitchMount(
      NodeName node,
      VolumeName volume,
      HostPath mountPoint,
      HostPath directory,
      List<NodeName> servers)
      implements MountStep {
    public SwitchMount {
      servers = List.copyOf(servers);
    }

    @Override
    public Impact impact() {
      return Impact.DISRUPTIVE;
    }

    @Override
    public String action() {
      return "mount volume %s at %s and restart the containers that use it"
          .formatted(volume, mountPoint);
    }

    @Override
    public void predict(PredictedState state) {
      MountStatus.Source source = new MountStatus.Source.Volume(volume);
      state.update(
          node, status -> withMount(status, mountPoint, source, MountStatus.Tree.COMPLETE));
    }
  }

  /** Installs the mount unit for a volume that was mounted by hand. The volume stays mounted. */
  record AdoptMount(NodeName node, VolumeName volume, HostPath mountPoint, List<NodeName> servers)
      implements MountStep {
    public AdoptMount {
      servers = List.copyOf(servers);
    }

    @Override
    public String action() {
      return "replace the fstab entry for " + mountPoint + " with a mount unit, without unmounting";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateMount(
          node,
          mountPoint,
          mount -> mount.withAdoption(Optional.of(MountStatus.Adoption.UNIT_INSTALLED)));
    }
  }

  /** Applies the settings that an adopted mount and brick would otherwise get at the next boot. */
  record CompleteAdoption(NodeName node, VolumeName volume, HostPath mountPoint)
      implements MountStep {
    @Override
    public Impact impact() {
      return Impact.DEFERRABLE;
    }

    @Override
    public String action() {
      return "remount %s with nosuid,nodev and restart any brick of %s behind the firewall"
          .formatted(mountPoint, volume);
    }

    @Override
    public void predict(PredictedState state) {
      state.updateMount(node, mountPoint, mount -> mount.withAdoption(Optional.empty()));
    }
  }

  /** Creates the standard directories in a volume, with their owners and modes. */
  record CreateDirectories(
      NodeName node, VolumeName volume, HostPath mountPoint, VolumeSpec.Layout tree)
      implements MountStep {
    @Override
    public String action() {
      return "create the standard directories in " + mountPoint;
    }

    /** In a replicated volume, one node creates the directories for all nodes. */
    @Override
    public void predict(PredictedState state) {
      MountStatus.Source source = mountAt(state.status(node), mountPoint).orElseThrow().source();
      UnaryOperator<NodeStatus> create =
          status ->
              mountAt(status, mountPoint).filter(mount -> mount.source().equals(source)).isPresent()
                  ? withMount(status, mountPoint, source, MountStatus.Tree.COMPLETE)
                  : status;
      switch (source) {
        case MountStatus.Source.Volume _ -> state.updateAll(create);
        case MountStatus.Source.Directory _ -> state.update(node, create);
        case MountStatus.Source.Other _ -> {}
      }
    }
  }

  private static GlusterPeer connectedPeer(PeerId id, NodeName name) {
    return new GlusterPeer(
        id, name.value(), GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER);
  }

  private static NodeStatus withPool(
      NodeStatus status, PeerId self, SortedMap<PeerId, GlusterPeer> peers) {
    return status.withPool(Fact.known(new GlusterPool(self, peers)));
  }

  private static Brick online(Brick brick) {
    return new Brick(brick.host(), brick.path(), Brick.State.ONLINE);
  }

  /** Returns the volume with changed bricks, all self-heal daemons running and nothing to heal. */
  private static GlusterVolume.Builder healed(GlusterVolume volume, UnaryOperator<Brick> change) {
    return volume.toBuilder()
        .bricks(volume.bricks().stream().map(change).toList())
        .pendingHeals(Fact.known(0))
        .selfHealOffline(Optional.empty());
  }

  private static Optional<MountStatus> mountAt(NodeStatus status, HostPath mountPoint) {
    return status.mounts().ifKnown().map(mounts -> mounts.get(mountPoint));
  }

  private static NodeStatus withMount(
      NodeStatus status, HostPath mountPoint, MountStatus.Source source, MountStatus.Tree tree) {
    MountStatus mount = new MountStatus(source, MountStatus.Health.RESPONSIVE, tree);
    return status.withMounts(status.mounts().map(all -> SortedCopies.with(all, mountPoint, mount)));
  }
}
