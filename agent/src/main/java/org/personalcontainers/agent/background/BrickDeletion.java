package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.personalcontainers.core.operation.BackgroundJob;

/** Deletes a brick directory. The marker goes last, so that an interrupted job can continue. */
final class BrickDeletion {
  private BrickDeletion() {}

  static String run(BackgroundJob.DeleteBrick job, JobContext context) throws IOException {
    Path brick = Path.of(job.location().path().value());
    Path marker = Path.of(brick + ".id");
    if (Files.exists(marker)
        ? !Files.readString(marker).strip().equals(job.location().id().value())
        : Files.exists(brick)) {
      return brick + " was kept because it does not belong to the volume";
    }
    context.run("rm", "-rf", "--one-file-system", "--", brick.toString());
    context.run("sync");
    Files.deleteIfExists(marker);
    context.run("sync");
    return "";
  }
}
