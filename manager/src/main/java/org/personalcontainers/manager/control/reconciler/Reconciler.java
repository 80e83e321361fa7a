package org.personalcontainers.manager.control.reconciler;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.RaftRole;

/**
 * Drives the cluster towards the desired state while this manager is the Raft leader, and does
 * nothing otherwise. This class starts, stops and restarts the {@link LeaderLoop}, which does the
 * work. All methods except {@link #watchRaftRole} must be called on the reconciler thread.
 */
public final class Reconciler {
  /** How often the leader checks whether the operator has recovered the cluster. */
  private static final long LONG_DELAY_MILLIS = 60_000;

  private static final long NO_TERM = 0;

  private final ReconcilerDependencies dependencies;
  private final ApprovalExpiryTracker approvals;

  private Optional<LeaderLoop> leaderLoop = Optional.empty();
  private long term = NO_TERM;
  private long generation;
  private RestartDelay restartDelay = RestartDelay.SHORT;

  /**
   * Passed from each leader loop to the next. Otherwise a slow agent's report would arrive too late
   * in each of them.
   */
  private Optional<Fence> higherFence = Optional.empty();

  /** How long to wait before restarting the leader loop. */
  enum RestartDelay {
    SHORT,
    /** Only the operator can fix the cause. */
    LONG,
    /**
     * There is no cluster state yet; a wake-up ends the delay. It also expires, because the
     * bootstrap may crash before the wake-up, but rarely, because each restart writes to this
     * manager's disk.
     */
    UNTIL_BOOTSTRAP
  }

  public Reconciler(ReconcilerDependencies dependencies) {
    this.dependencies = dependencies;
    this.approvals = new ApprovalExpiryTracker(dependencies.clock(), dependencies.listener());
  }

  /** Starts and stops reconciling whenever this manager gains or loses Raft leadership. */
  public void watchRaftRole(DocumentStore store, Executor reconcilerThread) {
    store.onChange(() -> reconcilerThread.execute(() -> handleRole(store.role())));
    reconcilerThread.execute(() -> handleRole(store.role()));
  }

  private void handleRole(RaftRole role) {
    switch (role) {
      case RaftRole.Leader(long leaderTerm) -> becomeLeader(leaderTerm);
      case RaftRole.Follower(var leader, _) -> becomeFollower(leader.node() + " is the leader");
      case RaftRole.NoLeader _ -> becomeFollower("no leader is elected");
    }
  }

  /** Starts reconciling, because this manager is the Raft leader in the given term. */
  public void becomeLeader(long newTerm) {
    if (newTerm != term) {
      becomeFollower("re-elected as leader in term " + newTerm);
      term = newTerm;
      start();
    }
  }

  /** Stops reconciling, because this manager is not the Raft leader. */
  public void becomeFollower(String reason) {
    term = NO_TERM;
    leaderLoop.ifPresent(loop -> {
      loop.stop(reason);
      onStopped(reason, false);
    });
  }

  /**
   * Discards the state of the leader loop after an unexpected exception, and schedules a restart.
   */
  public void restartAfterFailure(String reason) {
    leaderLoop.ifPresent(loop -> {
      loop.stop(reason);
      scheduleRestart(reason, RestartDelay.SHORT);
    });
  }

  /** Schedules a pass soon, because something has changed. */
  public void wake() {
    leaderLoop.ifPresentOrElse(LeaderLoop::onNodeChanged, this::resumeIfAwaitingBootstrap);
  }

  private void resumeIfAwaitingBootstrap() {
    if (restartDelay == RestartDelay.UNTIL_BOOTSTRAP) {
      resume(generation);
    }
  }

  /** Applies a change to the cluster state between two passes and reports the result. */
  public void request(StateChangeRequest change, Consumer<CommitResult> callback) {
    leaderLoop.ifPresentOrElse(
        loop -> loop.request(change, callback),
        () -> {
          callback.accept(new CommitResult.Rejected("this manager is not the leader"));
          resumeIfAwaitingOperator();
        });
  }

  /** A request shows that the operator is present and may have recovered the cluster. */
  private void resumeIfAwaitingOperator() {
    if (restartDelay == RestartDelay.LONG) {
      resume(generation);
    }
  }

  /** Returns the last pass of the current leadership. */
  public Optional<ReconcilePass> lastPass() {
    return leaderLoop.flatMap(LeaderLoop::lastPass);
  }

  /** Returns for how many milliseconds there has been no work. */
  public long idleFor() {
    return leaderLoop.map(LeaderLoop::idleFor).orElse(0L);
  }

  private void start() {
    var loop = new LeaderLoop(dependencies, approvals, higherFence, term, this::scheduleRestart);
    leaderLoop = Optional.of(loop);
    loop.start();
  }

  private void onStopped(String reason, boolean awaitsBootstrap) {
    leaderLoop.ifPresent(loop -> higherFence = loop.higherFence());
    leaderLoop = Optional.empty();
    generation++;
    dependencies.listener().onLeadershipEnded(reason, awaitsBootstrap);
  }

  /**
   * Restarts the leader loop from scratch after the delay, if this manager is still the Raft leader
   * then.
   */
  private void scheduleRestart(String reason, RestartDelay delay) {
    onStopped(reason, delay == RestartDelay.UNTIL_BOOTSTRAP);
    restartDelay = delay;
    long expectedGeneration = generation;
    dependencies.clock().schedule(delayMillis(delay), () -> resume(expectedGeneration));
  }

  private void resume(long expectedGeneration) {
    if (generation == expectedGeneration && term != NO_TERM && leaderLoop.isEmpty()) {
      start();
    }
  }

  private long delayMillis(RestartDelay delay) {
    return switch (delay) {
      case SHORT -> ReconcileTiming.LEASE_MILLIS;
      case LONG -> LONG_DELAY_MILLIS;
      case UNTIL_BOOTSTRAP -> dependencies.timing().idleInterval();
    };
  }
}
