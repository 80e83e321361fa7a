package org.personalcontainers.core.operation;

import java.util.List;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** The operations that enlarge, move or verify block volumes. */
public sealed interface BlockVolumeTask extends OperationTask {
  /**
   * Enlarges a block volume for a client that copies files, and keeps it attached while its stack
   * is stopped. It ends when the client no longer renews it.
   *
   * @param sizeBytes the size that the volume must reach; 0 if it is large enough
   */
  record PrepareVolume(
      StackName stack, BlockVolumeName name, BlockVolumeGroup group, long sizeBytes, long renewals)
      implements BlockVolumeTask {
    public PrepareVolume renewed(long wantedBytes) {
      return new PrepareVolume(stack, name, group, Math.max(sizeBytes, wantedBytes), renewals + 1);
    }

    @Override
    public String description() {
      return "prepare volume " + name + " for copying files";
    }
  }

  /** Attaches a block volume, and the volumes that must be with it, on another node. */
  record MoveBlockVolume(StackName stack, BlockVolumeName name, NodeName node)
      implements BlockVolumeTask {
    @Override
    public String description() {
      return "move volume " + name + " to " + node;
    }
  }

  /**
   * Compares the copies of block volumes, one shard after the other.
   *
   * @param position where the next leader continues
   */
  record VerifyCopies(List<BlockVolumeName> volumes, Cursor position) implements BlockVolumeTask {
    public VerifyCopies {
      volumes = List.copyOf(volumes);
    }

    public VerifyCopies(List<BlockVolumeName> volumes) {
      this(volumes, new Cursor(0, 0, 0));
    }

    /**
     * The next shard to compare.
     *
     * @param shards the number of shards of this volume; 0 until the first one is compared
     */
    public record Cursor(int volume, int shard, int shards) {}

    @Override
    public String description() {
      return "verify the copies of "
          + (volumes.size() == 1
              ? "volume " + volumes.getFirst()
              : volumes.size() + " block volumes");
    }
  }
}
