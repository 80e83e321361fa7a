package org.personalcontainers.agent.block;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.BlockVolumeName;

/**
 * Makes ext4 count an aborted journal as an error. It does so only at the next change, but an app
 * such as SQLite can repeat a failed sync forever and change nothing. If a device is flushed while
 * its journal commits nothing, this class changes a timestamp. Idle volumes are left alone.
 */
final class AbortedJournalDetector {
  /** Twice the interval at which ext4 commits. */
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The position of the number of flushes in a block device's statistics. */
  private static final int FLUSHES_FIELD = 15;

  private record Sample(long takenAt, String flushes, String commits) {}

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final Map<BlockVolumeName, Sample> samples = new ConcurrentHashMap<>();

  AbortedJournalDetector(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
  }

  /** Returns at once, also if the block store hangs. */
  void check(BlockVolumeName volume, String device) {
    long now = System.nanoTime();
    Sample last = samples.get(volume);
    if (last != null && now - last.takenAt() < INTERVAL.toNanos()) {
      return;
    }
    Sample current = sample(device.replace("/dev/", ""), now);
    samples.put(volume, current);
    if (last != null
        && !current.flushes().equals(last.flushes())
        && current.commits().equals(last.commits())) {
      List<String> touch = List.of("touch", "--no-create", volume.mountPoint().value());
      Thread.startVirtualThread(() -> runner.run(INTERVAL, touch));
    }
  }

  /** The counts are empty if the volume was just unmounted, or the kernel lacks them. */
  private Sample sample(String name, long now) {
    try {
      String[] statistics =
          files.readPseudoFile("/sys/block/" + name + "/stat").strip().split("\\s+", -1);
      String journal = files.readPseudoFile("/proc/fs/jbd2/" + name + "-8/info");
      return new Sample(
          now,
          statistics.length > FLUSHES_FIELD ? statistics[FLUSHES_FIELD] : "",
          journal.split(" ", 2)[0]);
    } catch (IOException _) {
      return new Sample(now, "", "");
    }
  }
}
