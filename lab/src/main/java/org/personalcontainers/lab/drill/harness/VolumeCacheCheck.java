package org.personalcontainers.lab.drill.harness;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.real.RealNode;

/** Checks that a node's caches do not hide the changes that another node makes on the volume. */
public final class VolumeCacheCheck {
  /** Shorter than the timeout of Gluster's caches, so only their invalidation can pass. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final String DIRECTORY = "/opt/docker/services/cache-check";

  /** A change, and a test that succeeds only after it. */
  private record Change(String command, String test) {}

  private static final List<Change> CHANGES =
      List.of(
          new Change("echo 1 > file", "test -e file"),
          new Change("echo 2 > file", "grep -q 2 file"),
          new Change("echo 3 >> file", "grep -q 3 file"),
          new Change("chmod +x file", "test -x file"),
          new Change("echo 4 > new && mv new file", "grep -q 4 file"),
          new Change("ln -s file link", "test -L link"),
          new Change("mkdir directory", "test -d directory"),
          new Change("mv file directory/", "test -e directory/file"),
          new Change("rm directory/file", "! test -e directory/file"));

  private VolumeCacheCheck() {}

  public static void run(DrillContext context, RealNode writer, RealNode reader) {
    String directory = DIRECTORY + "-" + System.nanoTime();
    writer.output("mkdir", directory);
    for (Change change : CHANGES) {
      String test = "cd " + directory + " && " + change.test();
      context.check(!reader.run("sh", "-c", test).ok(), "true before the change: " + change.test());
      writer.shell("cd " + directory + " && " + change.command());
      context.await(
          TIMEOUT,
          reader + " to see the result of: " + change.command(),
          () -> reader.run("sh", "-c", test).ok());
    }
    writer.output("rm", "-r", directory);
  }
}
