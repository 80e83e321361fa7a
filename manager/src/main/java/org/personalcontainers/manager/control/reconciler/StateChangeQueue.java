package org.personalcontainers.manager.control.reconciler;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;

/** Holds the state changes that wait for the next pass, with their callbacks. */
final class StateChangeQueue {
  private static final int MAX_PENDING = 64;

  private final List<PendingChange> pending = new ArrayList<>();

  private record PendingChange(StateChangeRequest change, Consumer<CommitResult> callback) {}

  /** The state with all accepted changes applied, and the callbacks that wait for the commit. */
  record Batch(
      ClusterState state, List<DocumentWrite> writes, List<Consumer<CommitResult>> callbacks) {
    void complete(CommitResult result) {
      callbacks.forEach(callback -> callback.accept(result));
    }
  }

  boolean isEmpty() {
    return pending.isEmpty();
  }

  void add(StateChangeRequest change, Consumer<CommitResult> callback) {
    if (pending.size() < MAX_PENDING) {
      pending.add(new PendingChange(change, callback));
    } else {
      callback.accept(
          new CommitResult.Rejected(
              "too many pending changes (limit " + MAX_PENDING + "); try again"));
    }
  }

  /**
   * Builds the next commit. Rejected changes are reported immediately; changes that do not fit stay
   * in the queue.
   */
  Batch takeBatch(ClusterState state, Consumer<RuntimeException> errorHandler) {
    BatchBuilder batch = new BatchBuilder(state);
    for (PendingChange request : drain()) {
      if (batch.canAccept(request)) {
        tryAdd(request, batch, errorHandler);
      } else {
        pending.add(request);
      }
    }
    return new Batch(batch.state, batch.writes, batch.callbacks);
  }

  private void tryAdd(
      PendingChange request, BatchBuilder batch, Consumer<RuntimeException> errorHandler) {
    switch (applySafely(request.change(), batch.state, errorHandler)) {
      case StateChangeRequest.Proposal.Accepted accepted
          when batch.conflictsWith(accepted.writes()) ->
          pending.add(request);
      case StateChangeRequest.Proposal.Accepted accepted -> batch.add(request, accepted);
      case StateChangeRequest.Proposal.Rejected(String reason) ->
          request.callback().accept(new CommitResult.Rejected(reason));
    }
  }

  /**
   * Rejects a change that throws, so that it affects neither the other changes nor the leadership.
   */
  private static StateChangeRequest.Proposal applySafely(
      StateChangeRequest change, ClusterState state, Consumer<RuntimeException> errorHandler) {
    try {
      return change.apply(state);
    } catch (RuntimeException failure) {
      errorHandler.accept(failure);
      return new StateChangeRequest.Proposal.Rejected(
          "internal error while applying the change: " + InternalErrors.describe(failure));
    }
  }

  /** Collects the changes for one commit. */
  private static final class BatchBuilder {
    private final List<Consumer<CommitResult>> callbacks = new ArrayList<>();
    private final List<DocumentWrite> writes = new ArrayList<>();
    private ClusterState state;
    private boolean readsStore;

    private BatchBuilder(ClusterState state) {
      this.state = state;
    }

    private boolean canAccept(PendingChange request) {
      return !(readsStore && request.change().readsStore());
    }

    /**
     * Returns whether a document would be written twice, or the commit would leave no room for the
     * cluster state.
     */
    private boolean conflictsWith(List<DocumentWrite> additional) {
      return !writes.isEmpty()
          && (additional.stream().anyMatch(this::isAlreadyWritten) || exceedsLimits(additional));
    }

    private boolean isAlreadyWritten(DocumentWrite write) {
      return writes.stream().anyMatch(existing -> existing.name().equals(write.name()));
    }

    private boolean exceedsLimits(List<DocumentWrite> additional) {
      return writes.size() + additional.size() > DocumentSet.MAX_COMMIT_WRITES / 2
          || DocumentSet.bytes(writes) + DocumentSet.bytes(additional)
              > DocumentSet.MAX_COMMIT_BYTES / 2;
    }

    private void add(PendingChange request, StateChangeRequest.Proposal.Accepted accepted) {
      state = accepted.state();
      writes.addAll(accepted.writes());
      callbacks.add(request.callback());
      readsStore |= request.change().readsStore();
    }
  }

  void rejectAll(String reason) {
    drain().forEach(request -> request.callback().accept(new CommitResult.Rejected(reason)));
  }

  private List<PendingChange> drain() {
    List<PendingChange> all = List.copyOf(pending);
    pending.clear();
    return all;
  }
}
