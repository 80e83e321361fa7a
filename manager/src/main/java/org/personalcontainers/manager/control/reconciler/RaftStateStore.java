package org.personalcontainers.manager.control.reconciler;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Adapts the blocking Raft store for the reconciler. Calls block on separate threads, and callbacks
 * run on the reconciler thread.
 */
public final class RaftStateStore implements StateStore {
  private final DocumentStore store;
  private final Executor blockingExecutor;
  private final Executor loop;
  private Optional<VersionedState> current = Optional.empty();

  /** The state, and the document revision that the next commit replaces. */
  private record VersionedState(ClusterState state, long revision) {}

  /**
   * Creates the adapter.
   *
   * @param blockingExecutor runs the blocking calls
   * @param loop runs the callbacks
   */
  public RaftStateStore(DocumentStore store, Executor blockingExecutor, Executor loop) {
    this.store = store;
    this.blockingExecutor = blockingExecutor;
    this.loop = loop;
  }

  @Override
  public Optional<ClusterState> state() {
    return current.map(VersionedState::state);
  }

  @Override
  public SortedSet<NodeName> raftMembers() {
    TreeSet<NodeName> raftMembers = new TreeSet<>();
    store.members().keySet().forEach(member -> raftMembers.add(member.node()));
    return raftMembers;
  }

  @Override
  public void confirmLeadership(long term, Consumer<CommitResult> callback) {
    submit(() -> store.confirmLeadership(term), committed -> callback.accept(reread()), callback);
  }

  /** Rejects a state in an unknown format, which means that a newer manager wrote it. */
  private CommitResult reread() {
    try {
      current = store.get(ClusterStateDocument.NAME).map(RaftStateStore::decode);
      return new CommitResult.Committed();
    } catch (DecodeException e) {
      current = Optional.empty();
      return new CommitResult.Rejected(
          "cannot decode document " + ClusterStateDocument.NAME + ": " + e.getMessage());
    }
  }

  private static VersionedState decode(StoredDocument document) {
    return new VersionedState(ClusterStateDocument.read(document), document.revision());
  }

  @Override
  public ClusterState withTimestamps(ClusterState state) {
    Ledger ledger = state.ledger();
    return state.with(ledger.with(ledger.operations().stamped(Instant.now())));
  }

  @Override
  public void commit(
      long term,
      ClusterState next,
      List<DocumentWrite> extraWrites,
      Consumer<CommitResult> callback) {
    List<DocumentWrite> writes = new ArrayList<>(extraWrites);
    writes.add(
        ClusterStateDocument.write(
            next, current.map(VersionedState::revision).orElse(DocumentWrite.ABSENT)));
    submit(
        () -> store.commit(term, writes),
        committed -> {
          current = Optional.of(new VersionedState(next, committed.index()));
          callback.accept(new CommitResult.Committed());
        },
        callback);
  }

  private void submit(
      Supplier<StoreResult> operation,
      Consumer<StoreResult.Committed> onCommitted,
      Consumer<CommitResult> onFailure) {
    blockingExecutor.execute(() -> {
      StoreResult result = callSafely(operation);
      loop.execute(() -> deliver(result, onCommitted, onFailure));
    });
  }

  /** Always returns a result; otherwise the reconciler would wait forever. */
  private static StoreResult callSafely(Supplier<StoreResult> operation) {
    try {
      return operation.get();
    } catch (RuntimeException | Error e) {
      return new StoreResult.Unknown("Raft store failure: " + InternalErrors.describe(e));
    }
  }

  private static void deliver(
      StoreResult result,
      Consumer<StoreResult.Committed> onCommitted,
      Consumer<CommitResult> onFailure) {
    switch (result) {
      case StoreResult.Committed committed -> onCommitted.accept(committed);
      case StoreResult.TooLarge(String reason) ->
          onFailure.accept(
              new CommitResult.Rejected(
                  reason, Optional.of("remove unused stacks or secrets to free space")));
      case StoreResult.Incompatible(String reason) ->
          onFailure.accept(new CommitResult.Rejected(reason, Optional.of("try again afterwards")));
      case StoreResult.Conflict _, StoreResult.NotLeader _ ->
          onFailure.accept(new CommitResult.Rejected(result.describe()));
      case StoreResult.Unknown(String reason) -> onFailure.accept(new CommitResult.Unknown(reason));
    }
  }
}
