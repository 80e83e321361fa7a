package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.storage.snapshot.PendingSnapshot;
import io.atomix.raft.storage.snapshot.Snapshot;
import io.atomix.raft.storage.snapshot.SnapshotListener;
import io.atomix.raft.storage.snapshot.SnapshotStore;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.transport.disk.FileStorage;

/**
 * Stores the newest snapshot and the previous one, which the log also reaches back to.
 *
 * <p>A new snapshot is durable before an older one is deleted; the Atomix snapshot store syncs
 * neither the rename nor the directory. A snapshot from the leader stays in memory until it is
 * complete, so a crash leaves no partial file.
 */
final class DurableSnapshotStore implements SnapshotStore {
  private static final int MAX_BYTES = 32 * 1024 * 1024;

  private final Path directory;
  private final FileStorage storage;
  private volatile @Nullable StoredSnapshot newest;
  private volatile Consumer<StoredSnapshot> onReceived = snapshot -> {};

  private DurableSnapshotStore(Path directory, FileStorage storage) {
    this.directory = directory;
    this.storage = storage;
  }

  static DurableSnapshotStore open(Path directory) throws IOException {
    return open(directory, FileStorage.local());
  }

  /**
   * Opens the store. A corrupt snapshot is kept until there is a newer one, because it may be the
   * only data left.
   */
  static DurableSnapshotStore open(Path directory, FileStorage storage) throws IOException {
    var snapshots = new DurableSnapshotStore(AtomicFiles.createDirectory(directory), storage);
    for (Path file : snapshots.files()) {
      if (AtomicFiles.isTemporary(file)) {
        storage.remove(file);
      }
    }
    snapshots.newestIntact().ifPresent(intact -> snapshots.newest = intact);
    return snapshots;
  }

  private List<Path> files() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "snapshot-*")) {
      return StreamSupport.stream(files.spliterator(), false).toList();
    }
  }

  private Optional<StoredSnapshot> newestIntact() throws IOException {
    List<StoredSnapshot> newestFirst =
        files().stream()
            .flatMap(file -> StoredSnapshot.fromPath(file).stream())
            .sorted(Comparator.comparingLong(StoredSnapshot::index).reversed())
            .toList();
    for (StoredSnapshot snapshot : newestFirst) {
      if (snapshot.file().isIntact()) {
        return Optional.of(snapshot);
      }
      System.err.println(snapshot + " is corrupt");
    }
    return Optional.empty();
  }

  private void removeAllExcept(Set<Path> retained) throws IOException {
    for (Path file : files()) {
      if (!retained.contains(file)) {
        storage.remove(file);
      }
    }
  }

  /** Sets the listener that runs on the Raft thread after a snapshot from the leader is on disk. */
  void onReceived(Consumer<StoredSnapshot> listener) {
    onReceived = listener;
  }

  Optional<StoredSnapshot> newest() {
    return Optional.ofNullable(newest);
  }

  StoredSnapshot save(long index, long term, ChecksummedFile.Body body) {
    StoredSnapshot snapshot = StoredSnapshot.in(directory, index, term);
    try {
      write(snapshot.getPath(), body);
      Set<Path> retained = new HashSet<>();
      retained.add(snapshot.getPath());
      newest().ifPresent(previous -> retained.add(previous.getPath()));
      newest = snapshot;
      removeAllExcept(retained);
      return snapshot;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + snapshot, e);
    }
  }

  private void write(Path path, ChecksummedFile.Body body) throws IOException {
    Path temporary = AtomicFiles.temporaryPath(path);
    try {
      new ChecksummedFile(temporary).write(body);
    } catch (IOException e) {
      storage.remove(temporary);
      throw e;
    }
    storage.rename(temporary, path);
    storage.syncDirectory(directory);
  }

  void retainOnly(StoredSnapshot retained) {
    try {
      removeAllExcept(Set.of(retained.getPath()));
    } catch (IOException e) {
      // The remaining files are removed when the next snapshot is written.
    }
  }

  @Override
  public @Nullable Snapshot getSnapshot(long index) {
    StoredSnapshot snapshot = newest;
    return snapshot != null && snapshot.index() == index ? snapshot : null;
  }

  @Override
  public @Nullable Snapshot getCurrentSnapshot() {
    return newest;
  }

  @Override
  public long getCurrentSnapshotIndex() {
    return newest().map(StoredSnapshot::index).orElse(0L);
  }

  @Override
  public Collection<? extends Snapshot> getSnapshots() {
    return newest().map(List::of).orElseGet(List::of);
  }

  @Override
  public PendingSnapshot newPendingSnapshot(long index, long term, WallClockTimestamp ignored) {
    return new ReceivedSnapshot(index, term, directory, MAX_BYTES, this::saveReceived);
  }

  private void saveReceived(long index, long term, ChecksummedFile.Body body) {
    onReceived.accept(save(index, term, body));
  }

  @Override
  public Snapshot newSnapshot(long index, long term, WallClockTimestamp ignored) {
    throw new UnsupportedOperationException("snapshots cannot be written incrementally");
  }

  @Override
  public Path getPath() {
    return directory;
  }

  @Override
  public void purgeSnapshots(Snapshot older) {}

  /**
   * Atomix calls this only when a member leaves by itself. Here, members are always removed by the
   * leader.
   */
  @Override
  public void delete() {}

  @Override
  public void close() {}

  @Override
  public void addListener(SnapshotListener listener) {}

  @Override
  public void removeListener(SnapshotListener listener) {}

  /** A snapshot that is being received from the leader in chunks. */
  private static final class ReceivedSnapshot implements PendingSnapshot {
    /** Receives the complete snapshot. */
    interface Sink {
      void accept(long index, long term, ChecksummedFile.Body body);
    }

    private final long index;
    private final long term;
    private final Path directory;
    private final int maxBytes;
    private final Sink sink;
    private final Queue<byte[]> chunks = new ArrayDeque<>();
    private int length;

    ReceivedSnapshot(long index, long term, Path directory, int maxBytes, Sink sink) {
      this.index = index;
      this.term = term;
      this.directory = directory;
      this.maxBytes = maxBytes;
      this.sink = sink;
    }

    @Override
    public long index() {
      return index;
    }

    @Override
    public long term() {
      return term;
    }

    @Override
    public WallClockTimestamp timestamp() {
      return WallClockTimestamp.from(0);
    }

    @Override
    public boolean containsChunk(ByteBuffer chunkId) {
      return StoredSnapshot.offset(chunkId) < length;
    }

    @Override
    public boolean isExpectedChunk(ByteBuffer chunkId) {
      return StoredSnapshot.offset(chunkId) == length;
    }

    @Override
    public void write(ByteBuffer chunkId, ByteBuffer chunk) {
      byte[] bytes = new byte[chunk.remaining()];
      chunk.duplicate().get(bytes);
      if (!isExpectedChunk(chunkId) || length + bytes.length > maxBytes) {
        throw new IllegalStateException(
            "unexpected chunk of " + this + " at offset " + StoredSnapshot.offset(chunkId));
      }
      chunks.add(bytes);
      length += bytes.length;
    }

    @Override
    public void setNextExpected(ByteBuffer chunkId) {}

    @Override
    public void commit() {
      sink.accept(index, term, this::writeOut);
    }

    /** Releases each chunk after writing it. */
    private void writeOut(OutputStream out) throws IOException {
      for (byte[] chunk = chunks.poll(); chunk != null; chunk = chunks.poll()) {
        out.write(chunk);
      }
    }

    @Override
    public void abort() {}

    @Override
    public Path getPath() {
      return directory;
    }

    @Override
    public String toString() {
      return "snapshot at index " + index;
    }
  }
}
