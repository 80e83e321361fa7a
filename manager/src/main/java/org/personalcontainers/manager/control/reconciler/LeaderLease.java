package org.personalcontainers.manager.control.reconciler;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * A leader's authority to act: the committed state of its term, and a quorum confirmation that is
 * younger than the lease duration.
 */
final class LeaderLease {
  private final ReconcilerClock clock;
  private final StateStore stateStore;
  private final long term;
  private final Consumer<Runnable> whileLeading;
  private final Consumer<String> onLost;
  private Optional<ClusterState> committed = Optional.empty();
  private long lastRound;

  /**
   * Creates a lease that has not been acquired yet.
   *
   * @param whileLeading runs a task unless leadership has ended
   * @param onLost receives the reason when the lease is lost
   */
  LeaderLease(
      ReconcilerDependencies dependencies,
      long term,
      Consumer<Runnable> whileLeading,
      Consumer<String> onLost) {
    this.clock = dependencies.clock();
    this.stateStore = dependencies.stateStore();
    this.term = term;
    this.whileLeading = whileLeading;
    this.onLost = onLost;
  }

  ClusterState state() {
    return committed.orElseThrow();
  }

  Fence fence() {
    return state().fence(term);
  }

  /**
   * Returns the time until which steps can be dispatched. An earlier leader's lease expires before
   * this, because its last quorum round preceded this leader's election.
   */
  long expiresAt() {
    return lastRound + ReconcileTiming.LEASE_MILLIS;
  }

  /** Runs the first quorum round and then reads the state. */
  void acquire(Consumer<Optional<ClusterState>> callback) {
    submit(
        onResult -> stateStore.confirmLeadership(term, onResult),
        () -> {
          committed = stateStore.state();
          callback.accept(committed);
        });
  }

  /**
   * Commits the state and then continues. If nothing has changed, runs a quorum round instead.
   *
   * @param observer receives the result, even if leadership has ended by then
   */
  void commit(
      ClusterState proposed,
      List<DocumentWrite> writes,
      Consumer<CommitResult> observer,
      Runnable callback) {
    ClusterState next = stateStore.withTimestamps(proposed);
    if (next.equals(state()) && writes.isEmpty()) {
      submit(result -> stateStore.confirmLeadership(term, both(observer, result)), callback);
    } else {
      submit(
          result -> stateStore.commit(term, next, writes, both(observer, result)),
          () -> {
            committed = Optional.of(next);
            callback.run();
          });
    }
  }

  private static Consumer<CommitResult> both(
      Consumer<CommitResult> observer, Consumer<CommitResult> handler) {
    return result -> {
      observer.accept(result);
      handler.accept(result);
    };
  }

  private void submit(Consumer<Consumer<CommitResult>> operation, Runnable callback) {
    long startedAt = clock.now();
    operation.accept(
        result -> whileLeading.accept(() -> handleResult(startedAt, result, callback)));
  }

  private void handleResult(long startedAt, CommitResult result, Runnable callback) {
    switch (result) {
      case CommitResult.Committed ignored -> {
        lastRound = startedAt;
        if (clock.now() - startedAt > ReconcileTiming.LEASE_MILLIS) {
          onLost.accept("a majority of the managers did not confirm this leader in time");
        } else {
          callback.run();
        }
      }
      case CommitResult.Rejected(String reason, _) ->
          onLost.accept("cannot save the cluster state: " + reason);
      case CommitResult.Unknown(String reason) ->
          onLost.accept("the cluster state may or may not have been saved: " + reason);
    }
  }
}
