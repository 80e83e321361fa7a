package org.personalcontainers.core.json;

import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.value.BlockVolumeName;

/**
 * The size of the files in a volume or directory, as the result of a job.
 *
 * @param files includes directories; 0 if the location is empty or missing
 * @param freeBytes the free space of its disk, or of the block store
 */
public record DataUsage(long files, long bytes, long freeBytes) {

  /** Stays free on every disk that the cluster fills. */
  public static final long RESERVE_BYTES = 512L << 20;

  private static final long GIB = 1L << 30;

  /** Returns the free space that the block store needs to enlarge an image. */
  public static long growthBytes(long from, long to) {
    return to > from ? to - from + RESERVE_BYTES : 0;
  }

  /**
   * Returns the free space that a restore needs, if the target's files or its image have this size
   * now.
   */
  public static long missingBytes(BackupJob.RestorePart part, long existing) {
    return part.imageBytes() > 0
        ? growthBytes(existing, part.imageBytes())
        : Math.max(0, part.saved().bytes() - existing);
  }

  /** Returns what a restore writes. Loading a dump also writes a log. */
  public static DataUsage of(SavedPart saved) {
    long log = saved.part().dump().isPresent() ? Math.min(saved.bytes(), GIB) : 0;
    return new DataUsage(saved.files(), saved.bytes() + log, 0);
  }

  /** Returns the size of a block volume for these files, as far as its limit allows. */
  public long imageBytes(long limit) {
    return BlockVolumeName.wholeShards(Math.min(limit, Math.ceilDiv(requiredBytes(), GIB) * GIB));
  }

  /** Each file takes a block. The inodes and the journal of ext4 take up to a seventh. */
  public long requiredBytes() {
    return (bytes + files * 4096) / 6 * 7 + (32L << 20);
  }
}
