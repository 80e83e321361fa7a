package org.personalcontainers.gluster.heal;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.SplitBrainChoice;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.gluster.brick.BrickDefinition;
import org.personalcontainers.gluster.brick.BrickHandles;
import org.personalcontainers.gluster.brick.RawPaths;

/**
 * The programs of the jobs that resolve files in split-brain.
 *
 * @param progress receives the work that is done and the total
 */
public record SplitBrainJobs(Path root, CommandRunner runner, BiConsumer<Long, Long> progress) {
  /** Gluster copies a file before the command returns. */
  private static final int HEAL_ATTEMPTS = 10;

  private static final Duration TIMEOUT = Duration.ofDays(1);

  /** Stays free for the brick, which is usually on the same disk. */
  private static final long RESERVE_BYTES = 16 << 20;

  /** The directory gets its name when it is complete, so that a second run never changes it. */
  public void save(BackgroundJob.SaveVersions job) throws IOException {
    Path directory =
        root.resolve(SplitBrainChoice.saveDirectory(job.brick(), job.saveAs()).substring(1));
    if (Files.exists(directory)) {
      run("sync", "--file-system", directory.toString());
      return;
    }
    Path partial = directory.resolveSibling(job.saveAs() + ".partial");
    Files.createDirectories(
        directory.getParent(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    run("rm", "-rf", "--", partial.toString());
    Map<Path, Path> copies = listCopies(job, partial);
    long total = 0;
    for (Path source : copies.values()) {
      total += size(source);
    }
    long free = Files.getFileStore(directory.getParent()).getUsableSpace();
    if (total + RESERVE_BYTES > free) {
      throw new IOException(
          "they need %s, but %s is free next to %s; free some space and try again"
              .formatted(
                  ByteSizes.format(total + RESERVE_BYTES), ByteSizes.format(free), job.brick()));
    }
    long done = 0;
    for (Map.Entry<Path, Path> copy : copies.entrySet()) {
      createParents(copy.getKey(), partial);
      Files.copy(
          copy.getValue(), copy.getKey(), StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
      done += size(copy.getKey());
      progress.accept(done, total);
    }
    Files.createDirectories(partial);
    run("sync", "--file-system", partial.toString());
    Files.move(partial, directory);
    run("sync", "--file-system", directory.toString());
  }

  /**
   * Returns the source of each copy, with directories before their entries. A directory loses its
   * entries only if it is replaced by another one with the same name.
   */
  private Map<Path, Path> listCopies(BackgroundJob.SaveVersions job, Path directory)
      throws IOException {
    BrickHandles handles = new BrickHandles(root.resolve(job.brick().value().substring(1)));
    Map<Path, Path> copies = new TreeMap<>();
    for (SplitBrainChoice file : job.files()) {
      Path located = handles.locate(file.gfid());
      if (!Files.exists(located, NOFOLLOW_LINKS)) {
        throw new IOException(file.path() + " is no longer in " + job.brick());
      }
      Path source = file.byName() ? RawPaths.resolve(located, file.path().name()) : located;
      Path target = RawPaths.resolve(directory, file.path());
      if (!Files.notExists(source, NOFOLLOW_LINKS)) {
        try (Stream<Path> tree = Files.walk(source, file.byName() ? Integer.MAX_VALUE : 0)) {
          tree.forEach(entry ->
              copies.merge(
                  target.resolve(source.relativize(entry)), entry, SplitBrainJobs::sameFile));
        }
      }
    }
    return copies;
  }

  private static Path sameFile(Path first, Path second) {
    if (!first.equals(second)) {
      throw new IllegalStateException("two files have the same path; resolve one at a time");
    }
    return first;
  }

  private static long size(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS).size();
  }

  /** Does not follow a symbolic link that was saved earlier. */
  private static void createParents(Path file, Path top) throws IOException {
    Path parent = file.getParent();
    if (parent != null && !file.equals(top)) {
      createParents(parent, top);
      if (!Files.isDirectory(parent, NOFOLLOW_LINKS)) {
        Files.createDirectory(parent);
      }
    }
  }

  /**
   * Gluster changes only files that are still in split-brain, so the job can run again. The command
   * copies the data itself, so it needs the heal fix too.
   */
  public void overwrite(BackgroundJob.OverwriteVersions job) throws IOException {
    long done = 0;
    for (SplitBrainChoice file : job.files()) {
      BackgroundJob.OverwriteVersions.Source source = job.sources().get(file.keep());
      if (source == null) {
        throw new IOException(file.keep() + " no longer has a copy of the volume");
      }
      String brick =
          BrickDefinition.read(root, job.volume(), source.host(), source.path()).hostname()
              + ":"
              + source.path();
      List<String> command =
          List.of(
              GlusterVolume.HEAL_FIX_SCRIPT,
              "run",
              "gluster",
              "--mode=script",
              "volume",
              "heal",
              job.volume().value(),
              "split-brain",
              "source-brick",
              brick);
      byte[] name =
          file.byName()
              ? file.path().bytes()
              : ("gfid:" + file.gfid()).getBytes(StandardCharsets.US_ASCII);
      switch (heal(command, name)) {
        case CommandRunner.Exited(int exit, String out, _) when isResolved(exit, out) -> {}
        case CommandRunner.Exited(_, String out, String err) ->
            throw new IOException(
                "Gluster cannot resolve %s: %s"
                    .formatted(file.path(), (out + err).strip().replaceAll("\\p{C}+", " ")));
        case CommandRunner.Failed failed -> throw new IOException(failed.reason());
      }
      progress.accept(++done, (long) job.files().size());
    }
  }

  /** Gluster also reports a lost connection while its self-heal daemon has locked the file. */
  private CommandRunner.Result heal(List<String> command, byte[] name) throws IOException {
    for (int attempt = 1; ; attempt++) {
      CommandRunner.Result result = RawPaths.run(runner, TIMEOUT, command, List.of(name));
      if (attempt == HEAL_ATTEMPTS
          || !(result instanceof CommandRunner.Exited(_, String out, String err))
          || !(out + err).contains("Transport endpoint is not connected")) {
        return result;
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  private static boolean isResolved(int exit, String output) {
    return output.contains("File not in split-brain")
        || (exit == 0
            && (output.startsWith("GFID split-brain resolved") || output.contains("Healed ")));
  }

  private void run(String... command) throws IOException {
    runner.runChecked(TIMEOUT, List.of(command));
  }
}
