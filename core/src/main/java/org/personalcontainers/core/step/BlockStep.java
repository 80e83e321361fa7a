package org.personalcontainers.core.step;

import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

/** Steps that change a node's block volumes. */
public sealed interface BlockStep extends NodeStep {
  /** Returns the node's status after the step. */
  BlockStatus predict(BlockStatus before);

  @Override
  default void predict(PredictedState state) {
    state.update(
        node(), status -> status.toBuilder().blocks(status.blocks().map(this::predict)).build());
  }

  /**
   * Checks and mounts the volume's image. The step is stale if the node has closed the generation.
   *
   * @param createBytes the size of the image to create if there is none; empty if it must exist
   * @param savedShards a directory on the node with shards that replace those of the image
   */
  record AttachVolume(
      NodeName node,
      BlockVolumeName volume,
      long generation,
      Optional<Long> createBytes,
      Optional<HostPath> savedShards)
      implements BlockStep {
    public AttachVolume(
        NodeName node, BlockVolumeName volume, long generation, Optional<Long> createBytes) {
      this(node, volume, generation, createBytes, Optional.empty());
    }

    @Override
    public Set<StepLock> locks() {
      StepLock device = StepLock.on(StepLock.Kind.BLOCK_VOLUME, volume);
      return createBytes.isPresent()
          ? Set.of(device, StepLock.of(StepLock.Kind.BLOCK_SPACE))
          : Set.of(device);
    }

    @Override
    public String action() {
      return (createBytes.isPresent() ? "create and attach volume " : "attach volume ") + volume;
    }

    @Override
    public BlockStatus predict(BlockStatus before) {
      return before.withDevice(
          volume,
          new BlockStatus.Device(generation, BlockStatus.State.MOUNTED, createBytes.orElse(0L), 0));
    }
  }

  /**
   * Closes the generation, stops the containers that use the volume, and detaches it. A device of a
   * later generation is left alone.
   *
   * @param volume empty to close the generation only
   */
  record DetachVolume(NodeName node, Optional<BlockVolumeName> volume, long generation)
      implements BlockStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(
          StepLock.on(StepLock.Kind.BLOCK_VOLUME, volume.map(BlockVolumeName::value).orElse("")));
    }

    @Override
    public String action() {
      return volume
          .map(name -> "detach volume " + name)
          .orElse("confirm that no block volume is attached");
    }

    @Override
    public BlockStatus predict(BlockStatus before) {
      return before.withDetached(volume.map(Set::of).orElse(Set.of()), generation);
    }
  }

  /** Enlarges the image and its mounted file system. */
  record GrowVolume(NodeName node, BlockVolumeName volume, long generation, long sizeBytes)
      implements BlockStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(
          StepLock.on(StepLock.Kind.BLOCK_VOLUME, volume), StepLock.of(StepLock.Kind.BLOCK_SPACE));
    }

    @Override
    public String action() {
      return "grow volume " + volume + " to " + (sizeBytes >> 20) + " MiB";
    }

    @Override
    public BlockStatus predict(BlockStatus before) {
      return before.withDevice(
          volume, new BlockStatus.Device(generation, BlockStatus.State.MOUNTED, sizeBytes, 0));
    }
  }

  /** Keeps the fenced nodes away from this node's bricks, now and after a reboot. */
  record WriteBrickFence(NodeName node, BrickFence fence) implements BlockStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.FENCE));
    }

    @Override
    public String action() {
      return fence.nodes().isEmpty()
          ? "lift the storage fence"
          : "block the access of " + fence.nodes() + " to the bricks";
    }

    @Override
    public BlockStatus predict(BlockStatus before) {
      return before.withFence(fence);
    }
  }
}
