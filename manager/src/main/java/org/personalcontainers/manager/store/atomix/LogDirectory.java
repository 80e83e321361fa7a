package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.partition.impl.RaftNamespaces;
import io.atomix.raft.storage.RaftStorage;
import io.atomix.storage.StorageLevel;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;

/** The directory of the Raft log, with the repairs that it needs before Atomix opens it. */
record LogDirectory(Path directory) {
  private static final String PREFIX = "log";
  static final int SEGMENT_HEADER_BYTES = 64;

  static LogDirectory open(Path directory) throws IOException {
    LogDirectory log = new LogDirectory(AtomicFiles.createDirectory(directory));
    log.cleanUp();
    return log;
  }

  RaftStorage storage(RaftSettings.DiskLimits limits, DurableSnapshotStore snapshots) {
    return RaftStorage.builder()
        .withPrefix(PREFIX)
        .withDirectory(directory.toFile())
        .withStorageLevel(StorageLevel.DISK)
        .withMaxSegmentSize(limits.segmentBytes())
        .withMaxEntrySize(limits.maxEntryBytes())
        .withFlushOnCommit(true)
        .withNamespace(RaftNamespaces.RAFT_STORAGE)
        .withSnapshotStore(snapshots)
        .build();
  }

  /**
   * Removes leftovers of a crash. A member killed while creating a segment leaves it without a
   * header, and Atomix would never start again. Nothing in it was acknowledged, because the first
   * fsync of a segment includes the header.
   */
  private void cleanUp() throws IOException {

    Optional<Path> newest = newestSegment();
    if (newest.isPresent() && lacksHeader(newest.get())) {
      delete(newest.get());
    }
  }

  /**
   * A crash can leave the Atomix lock file empty; {@link MemberMetadata} provides the lock instead.
   * An intact file is kept, because Atomix cannot create it again on a full disk.
   */
  void removeInvalidLock(String owner) throws IOException {
    Path lock = directory.resolve("." + PREFIX + ".lock");
    if (Files.exists(lock)
        && !Files.readString(lock, StandardCharsets.ISO_8859_1).contains(owner)) {
      Files.delete(lock);
    }
  }

  /**
   * Deletes the newest segment if it has no entry, which happens if a member is killed just after
   * writing the header. Atomix would treat the whole log as empty. A single empty segment is valid:
   * it is how a log starts after a snapshot. A segment with a corrupt first entry looks the same,
   * so {@link LogGapRepair} must run first.
   */
  void dropEmptySegment() throws IOException {
    Optional<Path> newest = newestSegment();
    if (newest.isPresent() && segments().size() > 1 && lacksFirstEntry(newest.get())) {
      delete(newest.get());
    }
  }

  private void delete(Path segment) throws IOException {
    Files.delete(segment);
    AtomicFiles.sync(directory);
  }

  /** Returns whether anything was ever written to the log. */
  boolean isUsed() throws IOException {
    for (Path segment : segments()) {
      if (Files.size(segment) > SEGMENT_HEADER_BYTES || number(segment) > 1) {
        return true;
      }
    }
    return false;
  }

  /** Returns the index of the first log entry. */
  long firstIndex() throws IOException {
    NavigableMap<Long, Path> segments = segmentsByFirstIndex();
    return segments.isEmpty() ? 1L : segments.firstKey();
  }

  /** The header contains a version, the segment number, and the first index. */
  static long firstIndex(Path segment) throws IOException {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(segment))) {
      in.skipNBytes(Integer.BYTES + Long.BYTES);
      return in.readLong();
    }
  }

  NavigableMap<Long, Path> segmentsByFirstIndex() throws IOException {
    NavigableMap<Long, Path> segments = new TreeMap<>();
    for (Path segment : segments()) {
      segments.put(firstIndex(segment), segment);
    }
    return segments;
  }

  /**
   * Deletes the segments that the snapshot covers. Atomix would read them all and, at the first
   * corrupt entry, delete everything after it.
   */
  void compact(long snapshotIndex) throws IOException {
    NavigableMap<Long, Path> obsolete = segmentsByFirstIndex().headMap(snapshotIndex, true);
    obsolete.pollLastEntry(); // This segment can extend past the snapshot.
    for (Path segment : obsolete.values()) {
      Files.delete(segment);
    }
    AtomicFiles.sync(directory);
  }

  /** Deletes the log. Atomix keeps its term and configuration. */
  void clear() throws IOException {
    for (Path segment : segments()) {
      Files.delete(segment);
    }
    AtomicFiles.sync(directory);
  }

  /** Returns the segment files, oldest first. */
  List<Path> segments() throws IOException {
    List<Path> segments = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "-*.log")) {
      files.forEach(segments::add);
    }
    segments.sort(Comparator.comparingLong(LogDirectory::number));
    return segments;
  }

  private Optional<Path> newestSegment() throws IOException {
    return segments().stream().max(Comparator.comparingLong(LogDirectory::number));
  }

  private static long number(Path segment) {
    String name = String.valueOf(segment.getFileName());
    return Long.parseLong(name.substring(PREFIX.length() + 1, name.length() - ".log".length()));
  }

  private static boolean lacksHeader(Path segment) throws IOException {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(segment))) {
      return Files.size(segment) < SEGMENT_HEADER_BYTES || in.readInt() == 0;
    } catch (EOFException e) {
      return true;
    }
  }

  /**
   * Returns whether the first entry is missing or truncated. Each entry starts with its length and
   * checksum.
   */
  private static boolean lacksFirstEntry(Path segment) throws IOException {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(segment))) {
      in.skipNBytes(SEGMENT_HEADER_BYTES);
      int length = in.readInt();
      int expected = in.readInt();
      CRC32 checksum = new CRC32();
      checksum.update(in.readNBytes(Math.max(0, length)));
      return length <= 0 || expected != (int) checksum.getValue();
    } catch (EOFException e) {
      return true;
    }
  }
}
