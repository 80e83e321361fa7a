package org.personalcontainers.agent.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.yaml.JoinFileResult;
import org.personalcontainers.core.spec.yaml.JoinYaml;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.disk.FileStorage;

/**
 * Loads the node's join.yml. A file on the boot partition, which anyone with the SD card can write,
 * is imported first: it is copied to the system location and removed only once the copy is on disk.
 * If the import is interrupted, the next start completes it.
 *
 * @param systemFile the permanent location, readable only by root
 * @param bootFile the location on the boot partition where the operator can put a file
 */
public record JoinFileLoader(Path systemFile, Path bootFile, FileStorage storage) {
  /** Far more than any real join.yml needs. */
  private static final int MAX_BYTES = 64 * 1024;

  private static final Set<PosixFilePermission> ROOT_ONLY =
      PosixFilePermissions.fromString("rw-------");

  public JoinFileLoader(Path systemFile, Path bootFile) {
    this(systemFile, bootFile, FileStorage.local());
  }

  /** The result of loading. */
  public sealed interface Result {
    record Valid(JoinFile file) implements Result {}

    /** The node has no join.yml. */
    record Absent() implements Result {}

    record Invalid(List<FileProblem> problems) implements Result {
      public Invalid {
        problems = List.copyOf(problems);
      }
    }
  }

  /**
   * Imports the file from the boot partition, if any, and parses join.yml. An invalid file stays on
   * the boot partition so that the operator can fix it. A symbolic link there is invalid, because
   * it could make root read any file and quote it in an error.
   */
  public Result load() throws IOException {
    if (Files.isSymbolicLink(bootFile)) {
      String remedy = "replace it with a regular file";
      return new Result.Invalid(
          List.of(
              new FileProblem(
                  bootFile.toString(), 1, 1, KeyPath.ROOT, "the file is a symbolic link", remedy)));
    }
    Optional<byte[]> provided =
        readFile(bootFile, LinkOption.NOFOLLOW_LINKS).filter(bytes -> !isImported(bytes));
    if (provided.isPresent()
        && JoinYaml.parse(bootFile.toString(), provided.get())
            instanceof JoinFileResult.Invalid(var problems)) {
      return new Result.Invalid(problems);
    }
    if (provided.isPresent()) {
      importFile(provided.get());
    }
    Optional<byte[]> stored = readFile(systemFile);
    if (stored.isEmpty()) {
      return new Result.Absent();
    }
    restrictPermissions();
    return toResult(JoinYaml.parse(systemFile.toString(), stored.get()));
  }

  /** A manually written file may be world-readable, but it contains the join key. */
  private void restrictPermissions() {
    try {
      if (!ROOT_ONLY.containsAll(Files.getPosixFilePermissions(systemFile))) {
        Files.setPosixFilePermissions(systemFile, ROOT_ONLY);
      }
    } catch (IOException e) {
      // The disk is mounted read-only. The node can still join.
    }
  }

  private Path importMarker() {
    return systemFile.resolveSibling(systemFile.getFileName() + ".taken");
  }

  private boolean isImported(byte[] bytes) {
    try {
      return readFile(importMarker())
          .filter(imported -> Arrays.equals(imported, bytes))
          .isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private static Optional<byte[]> readFile(Path path, LinkOption... options) throws IOException {
    if (!Files.isRegularFile(path, options)) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(path, options)) {
      return Optional.of(in.readNBytes(MAX_BYTES));
    }
  }

  private void importFile(byte[] content) throws IOException {
    Optional<byte[]> stored = readFile(systemFile);
    if (stored.isEmpty() || !Arrays.equals(stored.get(), content)) {
      new DurableFile(systemFile, storage).write(content);
    }
    try {
      removeBootFile(content);
    } catch (IOException e) {
      // The partition is mounted read-only. Record the content so that it is imported only once.
      new DurableFile(importMarker(), storage).write(content);
    }
  }

  /**
   * The operator may have replaced the file during the import. A new file stays for the next
   * import.
   */
  private void removeBootFile(byte[] content) throws IOException {
    if (readFile(bootFile, LinkOption.NOFOLLOW_LINKS)
        .filter(bytes -> Arrays.equals(bytes, content))
        .isPresent()) {
      new DurableFile(bootFile, storage).remove();
    }
  }

  private static Result toResult(JoinFileResult result) {
    return switch (result) {
      case JoinFileResult.Valid(JoinFile file) -> new Result.Valid(file);
      case JoinFileResult.Invalid(var problems) -> new Result.Invalid(problems);
    };
  }
}
