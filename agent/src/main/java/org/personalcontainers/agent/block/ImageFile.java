package org.personalcontainers.agent.block;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.BlockVolumeName;

/** Creates and enlarges the image of a block volume, through the volume's own Gluster client. */
record ImageFile(CommandRunner runner, String path) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * Gluster creates all shards of one request at once, which must not delay the volume's writes.
   */
  private static final long ALLOCATION_BYTES = 256L << 20;

  private String directory() {
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** Unlike a test for the file, this fails if the block store returns an error. */
  boolean exists() throws IOException {
    return !run("find", directory(), "-maxdepth", "1", "-path", path).isBlank();
  }

  long size() throws IOException {
    return Long.parseLong(run("stat", "--cached=never", "--format=%s", path).strip());
  }

  /**
   * A sharding client refuses the loop driver's request to zero a range, and the kernel then writes
   * zeros. Any other client reports success and does nothing. The range here is beyond any image.
   */
  boolean refusesToZeroRanges() {
    return runner.run(
                TIMEOUT,
                List.of(
                    "fallocate",
                    "--zero-range",
                    "--keep-size",
                    "--offset=1P",
                    "--length=4096",
                    path))
            instanceof CommandRunner.Exited(_, _, String errors)
        && errors.contains("unsupported");
  }

  /** Formats another file and links it, because a link never replaces an existing image. */
  DaemonResult create(long generation, long bytes) throws IOException {
    ImageFile temporary = new ImageFile(runner, path + ".new-" + generation);
    run("chmod", "700", directory());
    // After a crash, such a file can be a second name of an image, so it is never reused.
    run("sh", "-c", "rm -f -- \"$1\".new-*", "sh", path);
    try {
      run("touch", temporary.path);
      if (!temporary.refusesToZeroRanges()) {
        return notSharding();
      }
      DaemonResult allocated = temporary.extend(0, bytes);
      if (allocated instanceof DaemonResult.Done) {
        run(
            "mkfs.ext4",
            "-q",
            "-T",
            "default",
            "-b",
            "4096",
            // One inode for each block, so that small files cannot fill a volume before it grows.
            "-i",
            "4096",
            "-m",
            "0",
            "-E",
            "nodiscard,assume_storage_prezeroed=1,resize="
                + (BlockVolumeGroup.MAX_LIMIT_BYTES / 4096 + 1),
            temporary.path);
        run("sync", temporary.path);
        run("ln", temporary.path, path);
        run("sync", directory());
      }
      return allocated;
    } finally {
      runner.run(TIMEOUT, List.of("rm", "-f", temporary.path));
    }
  }

  static DaemonResult notSharding() {
    return new DaemonResult.Busy(
        "waiting for the leader to turn on sharding for volume " + BlockVolumeName.STORE);
  }

  /**
   * Allocates the range after the file system's end, and makes the image end with it. Gluster adds
   * to the stored size after it has allocated, so a crash or a concurrent stat can leave a wrong
   * size. The size is therefore never taken as proof of an allocation.
   */
  DaemonResult extend(long fileSystemBytes, long bytes) throws IOException {
    long required = DataUsage.growthBytes(size(), bytes);
    if (required > 0 && freeBytes() < required) {
      return new DaemonResult.Rejected(
          "the bricks of volume %s have less than %s free"
              .formatted(BlockVolumeName.STORE, ByteSizes.format(required)));
    }
    for (long offset = fileSystemBytes; offset < bytes; offset += ALLOCATION_BYTES) {
      run(
          "fallocate",
          "--offset=" + offset,
          "--length=" + Math.min(ALLOCATION_BYTES, bytes - offset),
          path);
    }
    setSize(bytes);
    return new DaemonResult.Done();
  }

  /**
   * Returns when the bricks have the size on disk. It must not be below that of the file system.
   */
  void setSize(long bytes) throws IOException {
    if (size() != bytes) {
      run("truncate", "--no-create", "--size=" + bytes, path);
    }
    run("sync", path);
    if (size() != bytes) {
      throw new IOException("Gluster reports a wrong size for " + path);
    }
  }

  /** Gluster reports the free space of the fullest brick. */
  private long freeBytes() throws IOException {
    String[] fields =
        run("stat", "--file-system", "--format=%a %S", directory()).strip().split(" ", -1);
    return Long.parseLong(fields[0]) * Long.parseLong(fields[1]);
  }

  private String run(String... argv) throws IOException {
    return runner.runChecked(TIMEOUT, List.of(argv));
  }
}
