package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.RaftStateMachine;
import io.atomix.raft.impl.RaftContext;
import io.atomix.raft.storage.log.RaftLogReader;
import io.atomix.raft.storage.log.RaftLogWriter;
import io.atomix.raft.storage.log.entry.RaftLogEntry;
import io.atomix.raft.zeebe.ZeebeEntry;
import io.atomix.storage.journal.Indexed;
import io.atomix.storage.journal.JournalReader.Mode;
import io.atomix.utils.concurrent.ThreadContext;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.manager.store.StoreResult;

/**
 * Applies committed entries and compacts the log. Everything runs on the Raft thread, the only
 * thread that can move log readers. Other threads read only the last applied state.
 */
final class StoreStateMachine implements RaftStateMachine {
  /** The state after the last applied entry. */
  record Applied(ReplicatedState state, long index, long term) {
    static final Applied INITIAL = new Applied(ReplicatedState.EMPTY, 0, 0);
  }

  /** Called on the Raft thread; must not block. */
  interface Listener {
    void onApplied(Applied applied);
  }

  private final RaftContext raft;
  private final ThreadContext executor;
  private final DurableSnapshotStore snapshots;
  private final RaftSettings.DiskLimits limits;
  private final PendingCommits pendingCommits;
  private final Listener listener;
  private final RaftLogReader reader;
  private volatile Applied applied = Applied.INITIAL;
  private int entriesSinceSnapshot;
  private long bytesSinceSnapshot;

  StoreStateMachine(
      RaftContext raft,
      ThreadContext executor,
      DurableSnapshotStore snapshots,
      RaftSettings.DiskLimits limits,
      PendingCommits pendingCommits,
      Listener listener) {
    this.raft = raft;
    this.executor = executor;
    this.snapshots = snapshots;
    this.limits = limits;
    this.pendingCommits = pendingCommits;
    this.listener = listener;
    snapshots.newest().ifPresent(this::startFrom);
    reader = raft.getLog().openReader(1, Mode.COMMITS);
    snapshots.onReceived(this::onSnapshotReceived);
    raft.addFailureListener(this::replaceCorruptSnapshot);
  }

  /**
   * Also resets the log if the member was killed between receiving the snapshot and resetting it.
   */
  private void startFrom(StoredSnapshot snapshot) {
    load(snapshot);
    RaftLogWriter writer = raft.getLogWriter();
    if (writer.getLastIndex() < snapshot.index()) {
      writer.reset(snapshot.index() + 1);
    }
  }

  private void load(StoredSnapshot snapshot) {
    ReplicatedState state = snapshot.readState(applied.state().documents());
    applied = new Applied(state, snapshot.index(), snapshot.term());
    resetCounters();
    raft.setLastApplied(snapshot.index(), snapshot.term());
  }

  private void onSnapshotReceived(StoredSnapshot snapshot) {
    load(snapshot);
    pendingCommits.skipThrough(snapshot.index());
    listener.onApplied(applied);
  }

  Applied applied() {
    return applied;
  }

  @Override
  public void applyAll(long index) {
    long previousIndex = applied.index();
    applyUpTo(Math.min(index, raft.getCommitIndex()));
    if (applied.index() > previousIndex) {
      listener.onApplied(applied);
    }
    if (entriesSinceSnapshot >= limits.snapshotEntries()
        || bytesSinceSnapshot >= limits.snapshotBytes()) {
      resetCounters();
      raft.getThreadContext().execute(this::takeSnapshot);
    }
  }

  private void resetCounters() {
    entriesSinceSnapshot = 0;
    bytesSinceSnapshot = 0;
  }

  /** Fails on the wrong thread, because a reader moved by two threads returns garbage. */
  private void applyUpTo(long last) {
    raft.checkThread();
    if (applied.index() < last && reader.getNextIndex() != applied.index() + 1) {
      reader.reset(applied.index() + 1);
    }
    while (applied.index() < last && reader.hasNext()) {
      applyNext(reader.next());
    }
  }

  private void applyNext(Indexed<RaftLogEntry> entry) {
    if (entry.index() != applied.index() + 1) {
      throw new IllegalStateException(
          "the Raft log continues with index %d after %d"
              .formatted(entry.index(), applied.index()));
    }
    long term = entry.entry().term();
    ReplicatedState.Applied result = applyEntry(entry, term);
    applied = new Applied(result.state(), entry.index(), term);
    entriesSinceSnapshot++;
    bytesSinceSnapshot += entry.size();
    raft.setLastApplied(entry.index(), term);
    pendingCommits.complete(entry.index(), term, result.result());
  }

  private ReplicatedState.Applied applyEntry(Indexed<RaftLogEntry> entry, long term) {
    if (entry.entry() instanceof ZeebeEntry command) {
      return applied.state().apply(entry.index(), term, RaftCommand.decode(bytes(command.data())));
    }
    return new ReplicatedState.Applied(new StoreResult.Committed(entry.index()), applied.state());
  }

  private static byte[] bytes(ByteBuffer data) {
    ByteBuffer buffer = data.duplicate().rewind();
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  /**
   * Keeps the log from the previous snapshot onwards, so that nothing is lost if the new snapshot
   * gets corrupted.
   */
  private void takeSnapshot() {
    long previousIndex = snapshots.getCurrentSnapshotIndex();
    if (applied.index() > previousIndex) {
      save(previousIndex);
    }
  }

  /**
   * If the snapshot cannot be written, the log still has everything, and space is freed for the
   * next attempt.
   */
  private void save(long previousIndex) {
    Applied current = applied;
    try {
      snapshots.save(current.index(), current.term(), current.state()::write);
      raft.getLog().compact(previousIndex);
    } catch (UncheckedIOException e) {
      System.err.println(
          e.getMessage() + "; the Raft log grows until a snapshot succeeds: " + e.getCause());
      freeSpace();
    }
  }

  /** On a full disk, free space matters more than a second snapshot. */
  private void freeSpace() {
    snapshots
        .newest()
        .filter(newest -> newest.file().isIntact())
        .ifPresent(intact -> {
          snapshots.retainOnly(intact);
          raft.getLog().compact(intact.index());
        });
  }

  /**
   * Rewrites a corrupt snapshot from memory and leaves the log unchanged. A member that tries to
   * send a corrupt snapshot stops, and may have no other snapshot to restart from.
   */
  private void replaceCorruptSnapshot() {
    snapshots
        .newest()
        .filter(newest -> !newest.file().isIntact())
        .ifPresent(corrupt -> save(Applied.INITIAL.index()));
  }

  @Override
  public ThreadContext executor() {
    return executor;
  }

  /**
   * Called when the disk is full. Atomix calls it again immediately, so a snapshot is attempted
   * only if there are new entries.
   */
  @Override
  public CompletableFuture<Void> compact() {
    freeSpace();
    if (entriesSinceSnapshot > 0) {
      resetCounters();
      takeSnapshot();
    }
    return CompletableFuture.completedFuture(null);
  }

  @Override
  @SuppressWarnings("NullAway") // Atomix ignores the value.
  public <T> CompletableFuture<T> apply(long index) {
    applyAll(index);
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Called only for entries that are not in the log. Those belong to sessions, which are not used.
   */
  @Override
  @SuppressWarnings("NullAway") // Atomix ignores the value.
  public <T> CompletableFuture<T> apply(Indexed<? extends RaftLogEntry> entry) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public long getCompactableIndex() {
    return applied.index();
  }

  @Override
  public long getCompactableTerm() {
    return applied.term();
  }

  @Override
  public void close() {}
}
