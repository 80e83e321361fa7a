package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;

/**
 * The size of the files in a volume or directory, as the result of a job.
 *
 * @param files includes directories; 0 if the location is empty or missing
 * @param freeBytes the free space of its disk, or of the block store
 */
public record DataUsage(long files, long bytes, long freeBytes) {
  private static final JsonCodec<DataUsage> CODEC = JsonCodec.of(DataUsage.class);

  /** Each file takes a block. The inodes and the journal of ext4 take up to a seventh. */
  public long requiredBytes() {
    return (bytes + files * 4096) / 6 * 7 + (32L << 20);
  }

  public String encode() {
    return new String(CODEC.write(this), StandardCharsets.UTF_8);
  }

  public static DataUsage decode(String result) {
    return CODEC.read(result.getBytes(StandardCharsets.UTF_8));
  }
}
