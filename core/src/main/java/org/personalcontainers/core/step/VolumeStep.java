package org.personalcontainers.core.step;

import static org.personalcontainers.core.step.StoragePredictions.healed;
import static org.personalcontainers.core.step.StoragePredictions.online;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;

/** A pool step that creates, configures, starts, heals or deletes a volume. */
public sealed interface VolumeStep extends PoolStep {
  /** Creates a volume from empty bricks. If the volume has an arbiter, it is the last brick. */
  record CreateVolume(
      NodeName node,
      VolumeName volume,
      List<BrickLocation> bricks,
      int arbiters,
      SortedMap<String, String> options)
      implements VolumeStep {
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
   * Creates and starts a volume whose only brick is the directory of a local volume. No file is
   * changed.
   */
  record ConvertDirectory(
      NodeName node, VolumeName volume, BrickLocation directory, SortedMap<String, String> options)
      implements VolumeStep {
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

  /**
   * Deletes a volume whose bricks lost their volume-id xattr in a power failure during creation.
   * Such a volume has never held data and cannot start.
   *
   * @param emptyBrick this node's brick; the step is stale if it does have the xattr
   */
  record DeleteIncompleteVolume(
      NodeName node, VolumeName volume, VolumeId expected, BrickLocation emptyBrick)
      implements VolumeStep {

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
  record DeleteVolume(NodeName node, VolumeName volume, VolumeId expected) implements VolumeStep {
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
      implements VolumeStep {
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
  record StartVolume(NodeName node, VolumeName volume, VolumeId expected) implements VolumeStep {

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

  /** Triggers self-heal now; Gluster would otherwise start it minutes later. */
  record HealVolume(NodeName node, VolumeName volume, VolumeId expected) implements VolumeStep {

    @Override
    public String action() {
      return "heal volume " + volume;
    }

    @Override
    public void predict(PredictedState state) {
      state.updateVolume(volume, current -> healed(current, brick -> brick).build());
    }
  }
}
