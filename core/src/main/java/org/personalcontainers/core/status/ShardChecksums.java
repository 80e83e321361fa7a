package org.personalcontainers.core.status;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;

/**
 * One brick's copy of a shard.
 *
 * @param checksums a CRC-32C for each block of 4 KiB, in Base64
 * @param imageBytes the size of the whole image
 * @param error why the brick's disk cannot read it; the other fields are then meaningless
 */
public record ShardChecksums(
    String checksums, long imageBytes, State state, Optional<String> error) {
  public static final int BLOCK_BYTES = 4096;
  public static final int BLOCKS = (int) (BlockVolumeName.SHARD_BYTES / BLOCK_BYTES);

  /** What Gluster has recorded on the copy. */
  public enum State {
    CLEAN,
    /** A write is in progress, or was interrupted. */
    DIRTY,
    /** Another copy is outdated, or this brick does not have the image yet. */
    PENDING_HEAL
  }

  /** Selects a shard of an image in a brick. */
  public record Query(HostPath brick, BlockVolumeName volume, int shard) {}

  public static ShardChecksums of(int[] blocks, long imageBytes, State state) {
    ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * BLOCKS);
    bytes.asIntBuffer().put(blocks);
    return new ShardChecksums(
        Base64.getEncoder().encodeToString(bytes.array()), imageBytes, state, Optional.empty());
  }

  public static ShardChecksums failed(String error) {
    return new ShardChecksums("", 0, State.CLEAN, Optional.of(error));
  }

  public int[] blocks() {
    int[] blocks = new int[BLOCKS];
    ByteBuffer.wrap(Base64.getDecoder().decode(checksums)).asIntBuffer().get(blocks);
    return blocks;
  }
}
