package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.agent.backup.Restic;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.process.CommandRunner;

/** Tests a part of a backup by restoring it, or a sample of it, into scratch space. */
record PartTester(JobContext context, Restic restic, PartRestorer restorer, Path scratch) {
  /** A test restores at most this much of each part, because SD cards wear out. */
  private static final long SAMPLE_BYTES = 1L << 30;

  private static final int SAMPLE_FILES = 500;

  /** Returns whether everything was restored. The cache would hide damage in the repository. */
  boolean test(SavedPart saved, long round) throws IOException, InterruptedException {
    long space = (Files.getFileStore(scratch).getUsableSpace() - DataUsage.RESERVE_BYTES) / 2;
    if (space <= 0) {
      throw new IOException("the node's disk is too full for a test");
    }
    String snapshot = saved.snapshot().orElseThrow();
    Path root = Files.createDirectories(scratch.resolve("files"));
    if (saved.part().dump().isPresent()) {
      boolean loads = saved.attributes().isPresent() && saved.bytes() <= space;
      if (loads) {
        restorer.load(saved, root, "2h");
      } else {
        verifyFile(snapshot, "/" + saved.part().name());
      }
      Optional<SavedPart> beside = saved.besideAsPart();
      return (beside.isEmpty() || test(beside.get(), round)) && loads;
    }
    boolean complete = saved.warnings().isEmpty();
    for (String each : saved.snapshots().reversed()) {
      long limit = Math.min(space, SAMPLE_BYTES);
      List<String> sample = saved.bytes() <= limit ? List.of() : sample(each, limit, round);
      complete &= sample.isEmpty();
      restorer.restoreTree(
          each, root, Stream.concat(Stream.of("--no-cache", "--verify"), sample.stream()).toList());
      if (!each.equals(snapshot)) {
        checkSqlite(root);
      }
    }
    return complete;
  }

  /** restic checks the hashes of what it reads. */
  private void verifyFile(String snapshot, String path) throws IOException {
    restic.text(List.of("dump", "--no-lock", "--no-cache", snapshot, path));
  }

  /**
   * Returns the options that select the files of this round, or none if all files fit. The first
   * selected file that is too large to restore is only read.
   */
  private List<String> sample(String snapshot, long limit, long round) throws IOException {
    List<String> list = List.of("ls", "--no-lock", snapshot);
    long[] total = new long[2];
    restic.json(
        Path.of("/"),
        list,
        node -> {
          total[0] += Long.signum(node.path("size").asLong());
          total[1] += node.path("size").asLong();
        });
    if (total[1] <= limit) {
      return List.of();
    }
    long rounds =
        Math.clamp(
            Math.ceilDiv(total[1], Math.max(1, limit)),
            Math.ceilDiv(total[0], SAMPLE_FILES),
            total[0]);
    List<String> tooLarge = new ArrayList<>();
    List<String> options = new ArrayList<>(List.of("--include=" + BackupManifest.FILE));
    long[] seen = new long[2];
    restic.json(
        Path.of("/"),
        list,
        node -> {
          long size = node.path("size").asLong();
          if (size == 0 || (seen[0]++ + round) % rounds != 0) {
            return;
          }
          if (seen[1] + size > 2 * limit) {
            tooLarge.add(node.path("path").asText());
          } else {
            seen[1] += size;
            options.add("--include=" + Restic.literal(node.path("path").asText()));
          }
        });
    if (!tooLarge.isEmpty()) {
      verifyFile(snapshot, tooLarge.getFirst());
    }
    return options;
  }

  /** The check cannot run on a database that needs an extension of its app. */
  private void checkSqlite(Path root) throws IOException {
    List<Path> databases;
    try (Stream<Path> all = Files.walk(root)) {
      databases = all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).toList();
    }
    for (Path file : databases) {
      List<String> check =
          List.of(
              Sandbox.writing(root)
                  .command(
                      "sqlite3",
                      "-batch",
                      "-init",
                      "/dev/null",
                      file.toString(),
                      "pragma quick_check(1)"));
      if (!(context.runner().run(Duration.ofDays(1), check)
              instanceof CommandRunner.Exited(_, String output, String error))
          || !(output.strip().equals("ok")
              || error.contains("no such ")
              || error.contains("unknown function"))) {
        throw new IOException("SQLite reports that /" + root.relativize(file) + " is damaged");
      }
    }
  }
}
