package org.personalcontainers.manager.store.atomix;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Detects damage in the Raft log and keeps a copy of the damaged segment. Must run before the log
 * is repaired or opened, because Atomix silently discards everything after an invalid entry. An
 * incomplete last entry is not damage: a power cut leaves one, and it was never acknowledged.
 *
 * @param directory the directory of the Raft member
 */
record LogDamageCheck(Path directory, LogDirectory log) {
  private static final int ENTRY_HEADER_BYTES = 2 * Integer.BYTES;

  /** Returns the directory for the copy. The operator deletes it to acknowledge the damage. */
  static Path quarantine(Path directory) {
    return directory.resolve("damaged");
  }

  /**
   * Keeps only the first damaged segment. A failure does not prevent the start.
   *
   * @param committedIndex an index that this member is known to have applied
   */
  void run(long snapshotIndex, long committedIndex) {
    Path quarantine = quarantine(directory);
    try {
      Optional<Path> damaged = findDamage(snapshotIndex, committedIndex);
      if (damaged.isPresent() && Files.notExists(quarantine)) {
        System.err.println("the Raft log is damaged at " + damaged.get() + "; see " + quarantine);
        AtomicFiles.createDirectory(quarantine);
        copyExport(quarantine);
        if (Files.isRegularFile(damaged.get())) {
          AtomicFiles.write(
              quarantine.resolve(damaged.get().getFileName()), Files.readAllBytes(damaged.get()));
        }
      }
    } catch (IOException e) {
      System.err.println("cannot check the Raft log or keep its damaged file: " + e);
    }
  }

  /**
   * On a single manager, the export is the only copy of the lost changes, and is overwritten later.
   */
  private void copyExport(Path quarantine) throws IOException {
    Path copy = AtomicFiles.createDirectory(quarantine.resolve("export"));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.resolve("export"))) {
      for (Path file : files) {
        AtomicFiles.write(copy.resolve(file.getFileName()), Files.readAllBytes(file));
      }
    }
  }

  /** Returns the damaged segment, or the log directory if all segments are missing. */
  private Optional<Path> findDamage(long snapshotIndex, long committedIndex) throws IOException {
    Path previous = log.directory();
    long lastIndex = snapshotIndex;
    for (Path segment : log.segments()) {
      ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
      if (bytes.limit() < LogDirectory.SEGMENT_HEADER_BYTES || bytes.getInt(0) == 0) {
        previous = segment;
        break;
      }
      long index = LogDirectory.firstIndex(segment) - 1;
      if (index > lastIndex && Files.isRegularFile(previous)) {
        return Optional.of(previous);
      }
      int offset = LogDirectory.SEGMENT_HEADER_BYTES;
      for (; isValidEntry(bytes, offset); offset = nextEntry(bytes, offset)) {
        index++;
      }
      if (fitsInSegment(bytes, offset) && isValidEntry(bytes, nextEntry(bytes, offset))) {
        return Optional.of(segment);
      }
      lastIndex = Math.max(lastIndex, index);
      previous = segment;
    }
    return lastIndex < committedIndex ? Optional.of(previous) : Optional.empty();
  }

  /** Each entry starts with its length and checksum. */
  private static boolean fitsInSegment(ByteBuffer segment, int offset) {
    int available = segment.limit() - offset - ENTRY_HEADER_BYTES;
    return available > 0 && segment.getInt(offset) > 0 && segment.getInt(offset) <= available;
  }

  private static boolean isValidEntry(ByteBuffer segment, int offset) {
    if (!fitsInSegment(segment, offset)) {
      return false;
    }
    CRC32 checksum = new CRC32();
    checksum.update(segment.slice(offset + ENTRY_HEADER_BYTES, segment.getInt(offset)));
    return segment.getInt(offset + Integer.BYTES) == (int) checksum.getValue();
  }

  private static int nextEntry(ByteBuffer segment, int offset) {
    return offset + ENTRY_HEADER_BYTES + segment.getInt(offset);
  }
}
