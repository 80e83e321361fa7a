package org.personalcontainers.core.step;

import static org.personalcontainers.core.step.StoragePredictions.healed;
import static org.personalcontainers.core.step.StoragePredictions.online;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** A pool step that changes which bricks a volume has. */
public sealed interface BrickStep extends PoolStep {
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
      implements BrickStep {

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
      implements BrickStep {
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
      implements BrickStep {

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
}
