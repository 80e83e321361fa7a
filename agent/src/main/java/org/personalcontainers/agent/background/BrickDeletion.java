package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Deletes a brick directory. What identifies the brick goes last, so that an interrupted job can
 * continue.
 */
final class BrickDeletion {
  private BrickDeletion() {}

  /** Returns why the directory was kept, if it was. */
  static Optional<String> run(BackgroundJob.DeleteBrick job, JobContext context)
      throws IOException {
    BrickLocation location = job.location();
    Path brick = Path.of(location.path().value());
    Path marker = Path.of(brick + ".id");
    boolean adopted = location.adoptedPath().isPresent();
    boolean marked =
        !adopted
            && Files.exists(marker)
            && Files.readString(marker).strip().equals(location.id().value());
    if (Files.exists(brick)) {
      if (!marked && !(adopted && hasVolumeId(location, context))) {
        return Optional.of(
            "%s on %s was kept because it does not belong to the volume"
                .formatted(brick, location.node()));
      }
      context.run("find", brick.toString(), "-xdev", "-mindepth", "1", "-delete");
      // This fails for an adopted brick that is a mount point.
      context.runner().run(Duration.ofMinutes(1), List.of("rmdir", brick.toString()));
      context.run("sync", "--file-system", String.valueOf(brick.getParent()));
    }
    if (marked) {
      Files.delete(marker);
      context.run("sync", String.valueOf(brick.getParent()));
    }
    return Optional.empty();
  }

  private static boolean hasVolumeId(BrickLocation location, JobContext context)
      throws IOException {
    String attributes =
        context.run(
            "getfattr",
            "--absolute-names",
            "-d",
            "-e",
            "hex",
            "-m",
            "^trusted.glusterfs.volume-id$",
            location.path().value());
    String id = location.id().value();
    return attributes.contains("=0x" + id.substring(id.indexOf('/') + 1).replace("-", ""));
  }
}
