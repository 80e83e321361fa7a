package org.personalcontainers.lab.drill.harness;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.real.RealNode;

/** The bricks of the volume "docker", as Gluster reports them. */
public record VolumeBricks(DrillContext context, RealNode via) {
  /** What a writer changes in the three seconds until its client reconnects. */
  private static final int MAX_PENDING_FILES = 30;

  /** Returns each brick as {@code NODE:PATH}, followed by " (arbiter)" if it is one. */
  public List<String> list() {
    return via.shell("gluster volume info docker | sed -n 's/^Brick[0-9][0-9]*: //p'")
        .lines()
        .toList();
  }

  /**
   * Checks the writer's files in every full replica. When the bricks change, a client's first
   * connection to one of them can fail. Until it reconnects, it writes to the others and marks
   * those files for a heal.
   */
  public void verify(ChecksumWriter writer) {
    writer.whilePaused(() -> {
      int pending = pendingFiles();
      context.check(pending <= MAX_PENDING_FILES, pending + " files have not been copied yet");
      context.await(Duration.ofMinutes(1), pending + " files to heal", () -> pendingFiles() == 0);
      compare(writer);
    });
  }

  private int pendingFiles() {
    return via.shell(
            "gluster volume heal docker info | awk '/^Number of entries: [0-9]/ {print $4}'")
        .lines()
        .mapToInt(Integer::parseInt)
        .max()
        .orElse(0);
  }

  private void compare(ChecksumWriter writer) {
    for (String brick : list()) {
      if (!brick.endsWith("(arbiter)")) {
        String[] parts = brick.split(":", 2);
        context.log(writer.verify(context.node(parts[0]), parts[1]));
      }
    }
  }
}
