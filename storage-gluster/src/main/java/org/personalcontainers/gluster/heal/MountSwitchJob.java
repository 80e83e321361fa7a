package org.personalcontainers.gluster.heal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.process.CommandRunner;

/** Waits until this node's mounts of a volume have switched to the volfile with a new brick. */
public record MountSwitchJob(CommandRunner runner, BackgroundJob.AwaitMounts job) {
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** A client switches at its next request, so reading this file also switches an idle one. */
  private static final String ACTIVE_VOLFILE = "/.meta/graphs/active/volfile";

  public void run() throws IOException, InterruptedException {
    new VolfileHold(runner, job.volume()).release();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    for (List<String> mounts = outdatedMounts(); !mounts.isEmpty(); mounts = outdatedMounts()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            String.join(", ", mounts)
                + " still uses the old bricks, so healing stays paused; check that the node reaches"
                + " port 24007 of the storage nodes. If it does, run pkill -KILL -f 'glusterfs .* ("
                + String.join("|", mounts)
                + ")$' on that node, which restarts the mount and its containers");
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Returns the mount points whose writes would not reach the new brick. */
  public List<String> outdatedMounts() throws IOException {
    List<String> command = List.of("findmnt", "-ln", "-o", "FSTYPE,SOURCE,TARGET");
    return runner
        .runChecked(COMMAND_TIMEOUT, command)
        .lines()
        .map(line -> line.split(" +", 3))
        .filter(fields -> fields[0].equals("fuse.glusterfs") && isVolume(fields[1]))
        .map(fields -> fields[2])
        .filter(this::isOutdated)
        .toList();
  }

  private boolean isVolume(String source) {
    return source.endsWith(":/" + job.volume()) || source.endsWith(":" + job.volume());
  }

  /** A disconnected mount cannot write. */
  private boolean isOutdated(String mountPoint) {
    String line = "    option remote-subvolume " + job.brick();
    List<String> command = List.of("grep", "-qFx", line, mountPoint + ACTIVE_VOLFILE);
    return !(runner.run(COMMAND_TIMEOUT, command)
            instanceof CommandRunner.Exited(int exit, _, String error)
        && (exit == 0 || error.contains("Transport endpoint is not connected")));
  }
}
