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
 * @param beside what else a dumped mount has
 * @param dumpBytes the size of the dump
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
    Optional<String> run,
    Optional<Beside> beside,
    Optional<Long> dumpBytes) {
  public SavedPart {
    warnings = List.copyOf(warnings);
  }

  /** Creates a part that has no dump. */
  public SavedPart(
      BackupPart part,
      Optional<String> snapshot,
      Optional<String> overlay,
      String path,
      Optional<Attributes> attributes,
      long files,
      long bytes,
      List<String> warnings,
      Optional<String> run) {
    this(
        part,
        snapshot,
        overlay,
        path,
        attributes,
        files,
        bytes,
        warnings,
        run,
        Optional.empty(),
        Optional.empty());
  }

  /** The snapshot of the files beside a database's directory, and their number and size. */
  public record Beside(String snapshot, long files, long bytes) {}

  /** Returns the size of what the repository has. */
  public long savedBytes() {
    return dumpBytes.map(dump -> dump + beside.map(Beside::bytes).orElse(0L)).orElse(bytes);
  }

  /** Returns the files beside the database as a part of their own. */
  public Optional<SavedPart> besideAsPart() {
    BackupPart plain =
        new BackupPart(part.mount(), part.location(), part.excludes(), Optional.empty());
    return beside.map(it ->
        new SavedPart(
            plain,
            Optional.of(it.snapshot()),
            Optional.empty(),
            path,
            attributes,
            it.files(),
            it.bytes(),
            List.of(),
            run));
  }

  /** The owner, the group and the permission bits. */
  public record Attributes(int uid, int gid, int mode) {}

  public SavedPart inRun(String tag) {
    return new SavedPart(
        part,
        snapshot,
        overlay,
        path,
        attributes,
        files,
        bytes,
        warnings,
        Optional.of(tag),
        beside,
        dumpBytes);
  }

  public List<String> snapshots() {
    return Stream.of(snapshot, beside.map(Beside::snapshot), overlay)
        .flatMap(Optional::stream)
        .toList();
  }
}
