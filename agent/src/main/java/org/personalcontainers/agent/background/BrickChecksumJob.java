package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.gluster.host.BrickChecksumCalculator;

/** Computes the checksums of a brick at idle I/O priority. */
final class BrickChecksumJob {
  /** Spreads the rounds over a longer time than a file counts as recently modified. */
  private static final Duration ROUND_DELAY = Duration.ofSeconds(2);

  private BrickChecksumJob() {}

  /** Syncs afterwards, so that the files that were compared survive a power cut like the result. */
  static String run(BackgroundJob.ChecksumBrick job, JobContext context)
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
}
