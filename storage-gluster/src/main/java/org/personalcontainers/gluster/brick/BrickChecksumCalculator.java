package org.personalcontainers.gluster.brick;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.personalcontainers.core.operation.BackgroundJob.ChecksumBrick;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.value.Digests;

/** Computes checksums over the path, owner, mode and content of a brick's files. */
public final class BrickChecksumCalculator {
  /** Later rounds skip files that were modified this recently. Gluster tracks writes to them. */
  private static final Duration RECENT = Duration.ofSeconds(10);

  private static final int MAX_EXAMPLES = 20;
  private static final int MAX_EXAMPLE_LENGTH = 80;

  private final ChecksumBrick job;
  private final Path root;
  private final InstantSource clock;
  private final Instant start;
  private final List<Integer> selected;
  private final Map<Integer, Integer> sums = new HashMap<>();
  private final SortedMap<String, Integer> examples = new TreeMap<>();
  private final byte[] buffer = new byte[256 * 1024];
  private long done;
  private long total;

  /** Receives the number of bytes that were read. The total is 0 if it is unknown. */
  public interface Progress {
    void report(long done, long total);
  }

  public BrickChecksumCalculator(ChecksumBrick job, Path root, InstantSource clock) {
    this.job = job;
    this.root = root;
    this.clock = clock;
    this.start = clock.instant();
    this.selected = job.selectedBuckets();
    selected.forEach(bucket -> sums.put(bucket, 0));
  }

  public BrickChecksums calculate(Progress progress) throws IOException {
    if (job.round() == 1) {
      BrickFileWalker.walk(
          root,
          (_, attributes) -> {
            total += attributes.isRegularFile() ? attributes.size() : 0;
            return true;
          });
    }
    BrickFileWalker.walk(
        root,
        (relative, attributes) -> {
          add(relative, attributes, progress);
          return true;
        });
    boolean listed = job.round() == ChecksumBrick.LAST_ROUND && examples.size() <= MAX_EXAMPLES;
    return new BrickChecksums(
        selected.stream().map(sums::get).toList(),
        listed ? Optional.of(examples) : Optional.empty());
  }

  private void add(Path relative, BasicFileAttributes attributes, Progress progress)
      throws IOException {
    String name = relative.toString();
    int bucket = Math.floorMod(hash(name), ChecksumBrick.BUCKETS);
    if (!sums.containsKey(bucket)
        || attributes.isOther()
        || isSkipped(attributes.lastModifiedTime())) {
      return;
    }
    Path file = root.resolve(relative);
    String content =
        attributes.isRegularFile()
            ? content(file, progress)
            : attributes.isSymbolicLink() ? Files.readSymbolicLink(file).toString() : "";
    Map<String, Object> after =
        Files.readAttributes(file, "unix:mode,uid,gid,lastModifiedTime", LinkOption.NOFOLLOW_LINKS);
    if (after.get("lastModifiedTime") instanceof FileTime modified && isSkipped(modified)) {
      return;
    }
    int checksum =
        hash(
            name
                + "\0"
                + after.get("mode")
                + ":"
                + after.get("uid")
                + ":"
                + after.get("gid")
                + ":"
                + content);
    sums.merge(bucket, checksum, Integer::sum);
    if (bucket == selected.getFirst() && examples.size() <= MAX_EXAMPLES) {
      int excess = name.length() - MAX_EXAMPLE_LENGTH;
      examples.put(excess > 0 ? "..." + name.substring(excess) : name, checksum);
    }
  }

  private boolean isSkipped(FileTime modified) {
    Instant time = modified.toInstant();
    return job.round() > 1
        && time.isAfter(start.minus(RECENT))
        && time.isBefore(clock.instant().plus(RECENT));
  }

  private String content(Path file, Progress progress) throws IOException {
    CRC32C crc = new CRC32C();
    long size = 0;
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        crc.update(buffer, 0, count);
        size += count;
        done += count;
        progress.report(done, total);
      }
    }
    return size + ":" + crc.getValue();
  }

  private static int hash(String text) {
    return ByteBuffer.wrap(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8))).getInt();
  }
}
