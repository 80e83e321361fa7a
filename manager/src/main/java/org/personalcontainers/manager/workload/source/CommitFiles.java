package org.personalcontainers.manager.workload.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * The files of one commit, by their path in the repository. Methods throw UncheckedIOException if
 * git fails.
 */
final class CommitFiles {
  private static final int MAX_FILE_BYTES = 1 << 20;

  /** Limits the time and the memory for one stack. */
  private static final int MAX_ENTRIES = 10_000;

  private static final int MAX_READS = 500;

  private final GitClone git;
  private final String commit;
  private final Map<GitClone.Entry, SortedMap<String, GitClone.Entry>> listings = new HashMap<>();
  private int entries;
  private int reads;
  private long bytes;

  CommitFiles(GitClone git, String commit) {
    this.git = git;
    this.commit = commit;
  }

  Optional<GitClone.Entry> find(LocalFilePath path) {
    if (path.isOutside()) {
      throw new InvalidValueException(
          path + " is outside the repository",
          "use a file in the repository, or a cluster secret with external: true");
    }
    Optional<GitClone.Entry> found = Optional.of(GitClone.Entry.root(commit));
    for (String name : path.value().split("/", -1)) {
      found =
          name.equals(".")
              ? found
              : found.filter(GitClone.Entry::isDirectory).map(parent -> list(parent).get(name));
      if (found.filter(it -> !it.isFile() && !it.isDirectory()).isPresent()) {
        throw new InvalidValueException(
            path + " is a symbolic link or a submodule, or is in one",
            "commit the files themselves");
      }
    }
    return found;
  }

  SortedMap<String, GitClone.Entry> list(GitClone.Entry directory) {
    return listings.computeIfAbsent(
        directory,
        _ -> {
          try {
            SortedMap<String, GitClone.Entry> children = git.list(directory);
            entries += children.size();
            countRead();
            return children;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  Optional<byte[]> read(LocalFilePath path) {
    return find(path)
        .filter(GitClone.Entry::isFile)
        .map(file -> {
          bytes += file.size();
          if (file.size() > MAX_FILE_BYTES || bytes > 2L * MAX_FILE_BYTES) {
            throw new InvalidValueException(
                path + " is too large",
                "keep each file below 1 MiB and a stack below 2 MiB, and copy others with pcctl stack cp");
          }
          countRead();
          try {
            return git.read(file);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private void countRead() {
    if (++reads > MAX_READS || entries > MAX_ENTRIES) {
      throw new InvalidValueException(
          "the stack needs more than %d files and directories, or they have more than %d entries"
              .formatted(MAX_READS, MAX_ENTRIES),
          "use a directory with only the files of the stacks");
    }
  }
}
