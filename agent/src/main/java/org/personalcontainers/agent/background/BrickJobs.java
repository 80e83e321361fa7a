package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.gluster.host.BrickChecksumCalculator;
import org.personalcontainers.gluster.host.BrickFileWalker;

/** The jobs that visit every file of a brick. */
final class BrickJobs {
  /** Spreads the rounds over a longer time than a file counts as recently modified. */
  private static final Duration ROUND_DELAY = Duration.ofSeconds(2);

  private static final int MAX_INDEX_PASSES = 3;

  private BrickJobs() {}

  /** Syncs afterwards, so that the files that were compared survive a power cut like the result. */
  static String checksum(BackgroundJob.ChecksumBrick job, JobContext context)
      throws IOException, InterruptedException {
    if (job.round() > 2) {
      Thread.sleep(ROUND_DELAY);
    }
    String thread = Path.of("/proc/thread-self").toRealPath().getFileName().toString();
    context.run("ionice", "--ignore", "--class", "idle", "--pid", thread);
    BrickChecksums checksums =
        new BrickChecksumCalculator(job, Path.of(job.brick().value()), InstantSource.system())
            .calculate(context::progress);
    context.run("sync", "--file-system", job.brick().value());
    return checksums.encode();
  }

  /** A directory that is renamed during a pass can be missed, so such a pass is repeated. */
  static String index(BackgroundJob.IndexFiles job, JobContext context) throws IOException {
    Path brick = Path.of(job.brick().value());
    Path mount = Path.of(job.mountPoint().value());
    AtomicLong total = new AtomicLong();
    BrickFileWalker.walk(brick, (_, _) -> total.incrementAndGet() > 0);
    boolean stable = false;
    for (int pass = 0; pass < MAX_INDEX_PASSES && !stable; pass++) {
      AtomicLong done = new AtomicLong();
      requireMounted(mount);
      stable =
          BrickFileWalker.walk(
              brick,
              (relative, _) -> {
                Files.readAttributes(
                    mount.resolve(relative), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                context.progress(done.incrementAndGet(), total.get());
                return true;
              });
    }
    requireMounted(mount);
    context.run("sync", "--file-system", job.brick().value());
    return "";
  }

  private static void requireMounted(Path mount) throws IOException {
    if (!Files.getFileStore(mount).type().equals("fuse.glusterfs")) {
      throw new IOException("the volume is not mounted at " + mount);
    }
  }
}
