package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A part of a backup that is in the repository.
 *
 * @param snapshot empty if the location did not exist
 * @param overlay a snapshot with files that are restored last: the copies of SQLite databases, or
 *     the settings of a dumped database
 * @param path where the files were on the node, and are in both snapshots
 * @param attributes those of the directory; empty for a single file
 * @param bytes the size of the files, also if they were dumped
 * @param run the tag of its backup; only the manifest has it, because a worker could name another
 */
public record SavedPart(
    BackupPart part,
    Optional<String> snapshot,
    Optional<String> overlay,
    String path,
    Optional<Attributes> attributes,
    long files,
    long bytes,
    List<String> warnings,
    Optional<String> run) {
  public SavedPart {
    warnings = List.copyOf(warnings);
  }

  /** The owner, the group and the permission bits. */
  public record Attributes(int uid, int gid, int mode) {}

  public SavedPart inRun(String tag) {
    return new SavedPart(
        part, snapshot, overlay, path, attributes, files, bytes, warnings, Optional.of(tag));
  }

  public List<String> snapshots() {
    return Stream.concat(snapshot.stream(), overlay.stream()).toList();
  }
}
