package org.personalcontainers.manager.control.reconciler;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.ObservationPacer;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.Reconciler.RestartDelay;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * Runs reconcile passes during one period of leadership. The methods are in the order of execution:
 *
 * <ol>
 *   <li>Take over, once: acquire the {@link LeaderLease} and send the new fence to all agents.
 *   <li>Commit the changes that wait in the {@link StateChangeQueue}.
 *   <li>Observe all nodes in an {@link ObservationRound}.
 *   <li>Plan and validate. {@link StepBackoff} selects the steps that are due.
 *   <li>Record the intent of those steps in the ledger.
 *   <li>Dispatch the steps to the agents.
 *   <li>Sleep until an interval has passed or an event arrives, then continue at 2.
 * </ol>
 *
 * <p>No method blocks. Each stage continues in a callback on the reconciler thread, and {@link
 * #whileLeading} drops the callbacks that arrive after the loop has stopped.
 */
final class LeaderLoop {
  /**
   * A new leader stays in {@code FENCING}, and does not plan, until no agent accepts steps from an
   * earlier leader.
   */
  private enum Phase {
    FENCING,
    OBSERVING,
    PLANNING,
    IDLE,
    STOPPED
  }

  /** Enough commits to record everything that follows from one set of observations. */
  private static final int MAX_COMMITS_PER_PASS = 8;

  /** The minimum time that agents get to store the fence, however long the quorum round took. */
  private static final long MIN_FENCE_WAIT_MILLIS = 1_500;

  /** A newly admitted node needs a moment to load its certificate. */
  private static final long FENCE_RETRY_MILLIS = 100;

  /**
   * The first observation starts this long before the previous lease expires, because an agent
   * needs about a second to observe when a node has just failed.
   */
  private static final long HEAD_START_MILLIS = 1_000;

  private static final long NEVER = Long.MAX_VALUE;

  /** A recovery must exceed the highest epoch, and reports the highest revision as lost. */
  private static final Comparator<Fence> RECOVERY_ORDER =
      Comparator.comparingLong(Fence::epoch).thenComparingLong(Fence::revision);

  private final ReconcilerDependencies dependencies;
  private final ReconcilerClock clock;
  private final long term;
  private final BiConsumer<String, RestartDelay> stopListener;
  private final LeaderLease lease;
  private final ObservationRound observationRound;
  private final StepBackoff backoff;
  private final InFlightSteps inFlight;
  private final ApprovalExpiryTracker approvals;
  private final Set<NodeName> unfencedNodes = new TreeSet<>();
  private final ObservationPacer pacer = new ObservationPacer();
  private final VolumeMoveTracker volumeMoves = new VolumeMoveTracker();
  private final StateChangeQueue changes = new StateChangeQueue();
  private Phase phase = Phase.FENCING;
  private boolean takeoverComplete;
  private long nextPassAt = NEVER;
  private long nextPollAt = NEVER;
  private long pausedUntil;
  private Optional<Fence> higherFence;
  private Optional<ReconcilePass> lastPass = Optional.empty();

  LeaderLoop(
      ReconcilerDependencies dependencies,
      ApprovalExpiryTracker approvals,
      Optional<Fence> higherFence,
      long term,
      BiConsumer<String, RestartDelay> stopListener) {
    this.dependencies = dependencies;
    this.approvals = approvals;
    this.clock = dependencies.clock();
    this.term = term;
    this.stopListener = stopListener;
    this.higherFence = higherFence;
    this.lease =
        new LeaderLease(
            dependencies,
            term,
            this::whileLeading,
            reason -> stopAndRestart(reason, RestartDelay.SHORT));
    this.inFlight = new InFlightSteps(clock);
    this.observationRound =
        new ObservationRound(
            dependencies, inFlight, this::whileLeading, this::handleFence, this::planIfObserving);
    this.backoff = new StepBackoff(clock, inFlight);
  }

  Optional<ReconcilePass> lastPass() {
    return lastPass;
  }

  /** Returns the highest fence that an agent reported as higher than this manager's. */
  Optional<Fence> higherFence() {
    return higherFence;
  }

  /** Returns the milliseconds since a plan last had steps or a change was requested. */
  long idleFor() {
    return changes.isEmpty() ? backoff.idleFor() : 0;
  }

  void start() {
    dependencies.listener().onLeadershipStarted(term);
    lease.acquire(this::takeOver);
  }

  void request(StateChangeRequest change, Consumer<CommitResult> callback) {
    changes.add(change, callback);
    wakeWithin(ReconcileTiming.DEBOUNCE_MILLIS);
  }

  /**
   * Handles a change on a node. It is usually caused by a step in flight, whose result wakes the
   * loop anyway.
   */
  void onNodeChanged() {
    backoff.onNodeChanged(dependencies.timing());
    pollWithin(
        inFlight.isEmpty()
            ? ReconcileTiming.DEBOUNCE_MILLIS
            : ReconcileTiming.BUSY_DEBOUNCE_MILLIS);
  }

  /** Stops the loop. Results of operations that are still in flight are ignored. */
  void stop(String reason) {
    phase = Phase.STOPPED;
    changes.rejectAll("this manager is no longer the leader: " + reason);
  }

  private void stopAndRestart(String reason, RestartDelay delay) {
    stop(reason);
    stopListener.accept(reason, delay);
  }

  private void whileLeading(Runnable task) {
    if (phase != Phase.STOPPED) {
      task.run();
    }
  }

  private void schedule(long milliseconds, Runnable task) {
    clock.schedule(milliseconds, () -> whileLeading(task));
  }

  private Set<NodeName> specNodes() {
    return lease.state().spec().nodes().keySet();
  }

  // 1. Take over

  /** A legitimate leader with the latest state of its term is never superseded. */
  private void takeOver(Optional<ClusterState> state) {
    Optional<Fence> supersededBy = state.flatMap(ClusterState::supersededBy);
    if (state.isEmpty()) {
      stopAndRestart("this manager has no stored cluster state", RestartDelay.UNTIL_BOOTSTRAP);
    } else if (supersededBy.isPresent()) {
      stopSuperseded(supersededBy.get());
    } else if (higherFence.filter(lease.fence()::isSupersededBy).isPresent()) {
      recordSuperseded(higherFence.orElseThrow());
    } else {
      approvals.inherit(term, state.get());
      fenceAll();
    }
  }

  /**
   * Sends the fence to all agents. An agent that has stored it rejects steps from earlier leaders.
   * An agent that does not respond may accept them until the previous leader's lease expires, so
   * this leader does not plan before then.
   */
  private void fenceAll() {
    Fence fence = lease.fence();
    long previousLeaseExpiry = Math.max(lease.expiresAt(), clock.now() + MIN_FENCE_WAIT_MILLIS);
    schedule(
        Math.max(0, previousLeaseExpiry - HEAD_START_MILLIS - clock.now()),
        () -> completeTakeover(previousLeaseExpiry));
    unfencedNodes.addAll(specNodes());
    List.copyOf(unfencedNodes).forEach(node -> sendFence(node, fence));
  }

  private void sendFence(NodeName node, Fence fence) {
    dependencies
        .agents()
        .observe(
            node,
            fence,
            clock.now(),
            result -> whileLeading(() -> handleFenceResult(node, fence, result)));
  }

  private void handleFenceResult(NodeName node, Fence fence, ObserveResult result) {
    switch (result) {
      case ObserveResult.Success(_, Fence highest) -> {
        handleFence(node, highest);
        unfencedNodes.remove(node);
        if (unfencedNodes.isEmpty()) {
          completeTakeover(clock.now());
        }
      }
      case ObserveResult.Failure _ -> schedule(FENCE_RETRY_MILLIS, () -> retryFence(node, fence));
    }
  }

  private void retryFence(NodeName node, Fence fence) {
    if (!takeoverComplete) {
      sendFence(node, fence);
    }
  }

  private void completeTakeover(long earliestPlanTime) {
    takeoverComplete = true;
    if (phase == Phase.FENCING) {
      observationRound.extendUntil(earliestPlanTime);
      startPass();
    }
  }

  /** Checks the highest fence that a node has stored. Every observation reports it. */
  private void handleFence(NodeName node, Fence highest) {
    if (lease.fence().isSupersededBy(highest)) {
      handleHigherFence(node, highest);
    } else {
      observationRound.markAlive(node);
    }
  }

  /**
   * Handles a fence that is higher than this leader's. If a newly elected leader can still commit,
   * its Raft data was restored from an old disk image and the operator must recover the cluster.
   * Otherwise another manager has become the leader.
   */
  private void handleHigherFence(NodeName node, Fence higher) {
    Fence highest =
        higherFence
            .filter(lease.fence()::isSupersededBy)
            .filter(seen -> RECOVERY_ORDER.compare(seen, higher) > 0)
            .orElse(higher);
    higherFence = Optional.of(highest);
    if (lastPass.isEmpty()) {
      recordSuperseded(highest);
    } else {
      stopAndRestart(
          "node %s has seen a newer leader (%s) than this one (%s)"
              .formatted(node, higher, lease.fence()),
          RestartDelay.SHORT);
    }
  }

  private void recordSuperseded(Fence higher) {
    phase = Phase.PLANNING;
    ClusterState state = lease.state().withSupersededBy(higher);
    lease.commit(state, List.of(), result -> {}, () -> stopSuperseded(higher));
  }

  /**
   * Restarts sooner if a change is waiting, because the operator may have recovered the cluster.
   */
  private void stopSuperseded(Fence higher) {
    RestartDelay delay = changes.isEmpty() ? RestartDelay.LONG : RestartDelay.SHORT;
    stopAndRestart(
        "an agent has seen a newer cluster state (" + higher + ") than this manager has stored",
        delay);
  }

  // 2. Commit requested changes

  private void startPass() {
    // This pass observes whatever caused a pending wake-up.
    nextPassAt = NEVER;
    nextPollAt = NEVER;
    ClusterState current = approvals.refresh(lease.state());
    if (changes.isEmpty() && current.equals(lease.state())) {
      observe();
    } else {
      applyChanges(current);
    }
  }

  private void applyChanges(ClusterState current) {
    backoff.onChangeRequested();
    phase = Phase.PLANNING;
    StateChangeQueue.Batch batch =
        changes.takeBatch(current, dependencies.listener()::onChangeFailed);
    if (!changes.isEmpty()) {
      wakeWithin(ReconcileTiming.DEBOUNCE_MILLIS);
    }
    approvals.track(batch.state());
    lease.commit(batch.state(), batch.writes(), batch::complete, this::observe);
  }

  // 3. Observe

  private void observe() {
    phase = Phase.OBSERVING;
    dependencies.agents().skipHealCounts(volumeMoves.isMoving(clock.now()));
    observationRound.start(lease.fence(), specNodes(), lease.state().ledger().blocks().fenced());
  }

  // 4. Plan and validate

  private void planIfObserving() {
    if (phase == Phase.OBSERVING) {
      phase = Phase.PLANNING;
      pausedUntil = clock.now() + pacer.pauseAfter(observationRound.slowestResponse()).toMillis();
      plan(MAX_COMMITS_PER_PASS);
    }
  }

  /**
   * Plans from the current observations. After a ledger commit, it plans again from the same
   * observations.
   */
  private void plan(int commitsLeft) {
    ClusterState state = lease.state();
    PlanningInput input =
        state.planningInput(
            observationRound.observations(), dependencies.stateStore().raftMembers());
    Plan plan = dependencies.planner().plan(input);
    ReconcilePass pass = new ReconcilePass(term, state, input, plan, clock.now());
    backoff.onPlanned(plan, pass.pendingHeals());
    volumeMoves.onPlanned(pass);
    lastPass = Optional.of(pass);
    dependencies.listener().onPlanned(pass);
    execute(pass, PlanValidator.validate(input, plan), commitsLeft);
  }

  private void execute(ReconcilePass pass, List<PlanViolation> violations, int commitsLeft) {
    if (!violations.isEmpty()) {
      dependencies.listener().onInvalidPlan(pass, violations);
      backoff.skip(findInvalidSteps(pass, violations));
    }
    if (pass.awaitsJob()) {
      // Each pass observes all nodes, which would take the CPU from the job.
      sleep(backoff.maxInterval(dependencies.timing()));
    } else if (pass.plan().steps().isEmpty()) {
      sleep(
          pass.plan().isConverged()
              ? dependencies.timing().idleInterval()
              : backoff.pollInterval(dependencies.timing()));
    } else {
      recordAndDispatch(backoff.dueSteps(pass.plan()), commitsLeft);
    }
  }

  /**
   * Returns the offending steps, including those that become invalid once the others are removed.
   * Returns all steps if a violation names no step. Every pass would plan these steps again, so
   * they are skipped to keep them from blocking all others.
   */
  private static Set<Step> findInvalidSteps(ReconcilePass pass, List<PlanViolation> violations) {
    Set<Step> invalid = new HashSet<>();
    List<PlanViolation> remaining = violations;
    while (!remaining.isEmpty()) {
      List<Step> named =
          remaining.stream().flatMap(violation -> violation.step().stream()).toList();
      if (named.size() < remaining.size() || !invalid.addAll(named)) {
        return Set.copyOf(pass.plan().steps());
      }
      remaining = PlanValidator.validate(pass.input(), without(invalid, pass.plan()));
    }
    return invalid;
  }

  private static Plan without(Set<Step> invalid, Plan plan) {
    List<Step> rest = plan.steps().stream().filter(step -> !invalid.contains(step)).toList();
    return new Plan(rest, plan.waiting());
  }

  // 5. Record intent

  private void recordAndDispatch(List<Step> due, int commitsLeft) {
    Optional<LedgerEntry.NodeReplaced> replaced = WriteLedger.findReplacement(due);
    ClusterState recorded = lease.state().withSafeEntries(due);
    if (replaced.isPresent()) {
      // The other steps were planned for the previous spec, so the pass starts again.
      List<DocumentWrite> writes =
          dependencies.replacementWrites().of(lease.state(), replaced.get());
      lease.commit(lease.state().with(replaced.get()), writes, result -> {}, this::startPass);
    } else if (commitsLeft > 0 && !recorded.equals(lease.state())) {
      lease.commit(recorded, List.of(), result -> {}, () -> plan(commitsLeft - 1));
    } else {
      commitAndDispatch(due, lease.state().withIntent(due), commitsLeft);
    }
  }

  /**
   * Skips the quorum round if this pass has just committed, or if no step is due. Each round writes
   * to every manager's disk.
   */
  private void commitAndDispatch(List<Step> due, ClusterState recorded, int commitsLeft) {
    if (due.isEmpty()) {
      sleep(backoff.maxInterval(dependencies.timing()));
    } else if (recorded.equals(lease.state()) && commitsLeft < MAX_COMMITS_PER_PASS) {
      dispatchAll(due);
    } else {
      approvals.reserve(due, recorded);
      lease.commit(recorded, List.of(), result -> {}, () -> dispatchAll(due));
    }
  }

  // 6. Dispatch

  private void dispatchAll(List<Step> due) {
    approvals.markDispatched(due, lease.state());
    List<NodeStep> nodeSteps = StepBackoff.nodeSteps(due);
    nodeSteps.forEach(step -> dispatch(lease.fence(), step));
    if (nodeSteps.isEmpty() && !backoff.hasDeferredSteps()) {
      wakeWithin(ReconcileTiming.DEBOUNCE_MILLIS);
    }
    sleep(backoff.maxInterval(dependencies.timing()));
  }

  private void dispatch(Fence fence, NodeStep step) {
    dependencies.listener().onDispatched(fence, step);
    inFlight.onDispatched(fence, step);
    dependencies
        .agents()
        .dispatch(
            fence,
            step,
            lease.expiresAt(),
            result -> whileLeading(() -> handleStepResult(step, result)));
  }

  private void handleStepResult(NodeStep step, StepResult result) {
    inFlight.onResult(step, result);
    dependencies.listener().onStepResult(step, result);
    approvals.handleResult(step, result, lease.state());
    backoff.handleResult(step, result, dependencies.timing());
    wakeWithin(
        result instanceof StepResult.Done
            ? backoff.delayAfterDone(step, dependencies.timing())
            : dependencies.timing().retryDelay());
  }

  // 7. Sleep

  /**
   * Schedules the next pass. A wake-up that arrived during the last pass is kept if it is earlier.
   */
  private void sleep(long milliseconds) {
    phase = Phase.IDLE;
    nextPollAt = Math.min(nextPollAt, clock.now() + milliseconds);
    long earliest = Math.min(nextPassAt, Math.max(nextPollAt, pausedUntil));
    nextPassAt = NEVER;
    wakeWithin(earliest - clock.now());
  }

  /** Unlike a step result or a request, a poll waits for the pause after slow observations. */
  private void pollWithin(long milliseconds) {
    nextPollAt = Math.min(nextPollAt, clock.now() + milliseconds);
    if (phase == Phase.IDLE) {
      wakeWithin(Math.max(nextPollAt, pausedUntil) - clock.now());
    }
  }

  private void wakeWithin(long milliseconds) {
    long time = clock.now() + Math.max(0, milliseconds);
    if (time < nextPassAt) {
      nextPassAt = time;
      schedule(time - clock.now(), this::startPassIfDue);
    }
  }

  private void startPassIfDue() {
    if (clock.now() >= nextPassAt && phase == Phase.IDLE) {
      startPass();
    }
  }
}
