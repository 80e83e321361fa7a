package org.personalcontainers.manager.control.reconciler;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;

/**
 * Decides when steps are retried and when the next pass runs, backing off while the leader makes no
 * progress.
 */
final class StepBackoff {
  private static final int MAX_DOUBLINGS = 16;

  /**
   * After this many attempts a failure is not transient. Each further attempt costs an observation
   * of every node and a disk write.
   */
  private static final int MAX_FAST_RETRIES = 10;

  /** A step that keeps failing or has no effect is retried at least this often. */
  private static final long MAX_BACKOFF_MILLIS = 10 * 60_000;

  /** A plan that has not changed for this long may stay the same for weeks. */
  private static final long STABLE_AFTER_MILLIS = 10 * 60_000;

  private final ReconcilerClock clock;
  private final InFlightSteps inFlight;

  /** Steps that completed but are still planned. */
  private final Map<Step, Repetition> completed = new HashMap<>();

  /** The number of consecutive retries of each step. */
  private final Map<Step, Integer> retries = new HashMap<>();

  /** Steps that need manual action or had no effect, with the end of their backoff. */
  private final Map<Step, Backoff> backoffs = new HashMap<>();

  /** Steps that are planned but skipped, because they violate an invariant. */
  private Set<Step> skipped = Set.of();

  /**
   * The backoff of one step.
   *
   * @param earliest when the step is retried if something changes in the meantime
   */
  private record Backoff(int count, long earliest, long until) {}

  private record Repetition(int count, long since) {
    Repetition plus(Repetition other) {
      return new Repetition(count + other.count, since);
    }
  }

  /** The lowest number of files pending heal since the first of the current heal steps. */
  private int minPendingHeals;

  private Optional<Plan> lastPlan = Optional.empty();
  private int samePlanCount;

  /** The time since which the plan has been identical and no change was requested. */
  private long planStableSince;

  /** The time since which, in addition, no node has reported a change. */
  private long quietSince;

  private long lastWorkAt;

  StepBackoff(ReconcilerClock clock, InFlightSteps inFlight) {
    this.clock = clock;
    this.inFlight = inFlight;
    this.lastWorkAt = clock.now();
  }

  /** Shortens the backoffs, because the user may have fixed the cause of a stuck step. */
  void onChangeRequested() {
    lastWorkAt = clock.now();
    planStableSince = clock.now();
    shortenBackoffs();
  }

  /** Shortens the backoffs, unless a recent step probably caused the change itself. */
  void onNodeChanged(ReconcileTiming timing) {
    if (clock.now() - inFlight.quietSince() >= timing.maxStuckBackoff()) {
      shortenBackoffs();
    }
  }

  private void shortenBackoffs() {
    quietSince = clock.now();
    backoffs.replaceAll(
        (_, backoff) -> new Backoff(backoff.count(), backoff.earliest(), backoff.earliest()));
  }

  /**
   * Updates the backoffs for a new plan.
   *
   * @param pendingHeals the number of files that the plan's heal steps cover; a heal that lowers it
   *     counts as progress
   */
  void onPlanned(Plan plan, int pendingHeals) {
    samePlanCount = Math.min(samePlanCount + 1, MAX_DOUBLINGS);
    if (!lastPlan.equals(Optional.of(plan))) {
      lastPlan = Optional.of(plan);
      samePlanCount = 0;
      planStableSince = clock.now();
      shortenBackoffs();
    }
    skipped = Set.of();
    completed.keySet().retainAll(plan.steps());
    // A pass that sees an attempt running must not forget the earlier failures.
    Set<Step> unfinished = plan.unfinishedSteps();
    retries.keySet().retainAll(unfinished);
    backoffs.keySet().retainAll(unfinished);
    if (pendingHeals < minPendingHeals) {
      completed.keySet().removeIf(VolumeStep.HealVolume.class::isInstance);
      backoffs.keySet().removeIf(VolumeStep.HealVolume.class::isInstance);
    }
    minPendingHeals =
        pendingHeals == 0 || minPendingHeals == 0
            ? pendingHeals
            : Math.min(minPendingHeals, pendingHeals);
    if (!plan.steps().isEmpty()) {
      lastWorkAt = clock.now();
    }
  }

  /** Excludes these steps of the current plan from execution. */
  void skip(Set<Step> steps) {
    skipped = Set.copyOf(steps);
  }

  /**
   * Returns how long to wait for a condition that resolves by itself. The interval starts short,
   * because changes tend to come in bursts.
   */
  long pollInterval(ReconcileTiming timing) {
    return Math.min(timing.minInterval() << samePlanCount, maxInterval(timing));
  }

  /**
   * Returns the longest interval between passes. It grows so that one powered-off node does not
   * cause polling every few seconds for weeks.
   */
  long maxInterval(ReconcileTiming timing) {
    return clock.now() - planStableSince < STABLE_AFTER_MILLIS
        ? timing.maxInterval()
        : timing.idleInterval();
  }

  /**
   * Returns the delay before the next pass after a step has completed.
   *
   * <p>The delay batches the results of other steps, except after a Gluster pool step: Gluster runs
   * one at a time, so the next one is waiting.
   *
   * <p>A step that completes but is planned again is repeated less and less often, and is
   * eventually deferred for as long as it has been repeating. For a heal that makes no progress,
   * that can be minutes. Other steps have a lower limit, because the same step can have a new
   * purpose by then: one volume start covers all of the volume's bricks.
   */
  long delayAfterDone(Step step, ReconcileTiming timing) {
    Repetition repetition = completed.merge(step, new Repetition(1, clock.now()), Repetition::plus);
    if (repetition.count() > MAX_FAST_RETRIES) {
      long max =
          step instanceof VolumeStep.HealVolume ? MAX_BACKOFF_MILLIS : timing.maxStuckBackoff();
      long delay = Math.min(clock.now() - repetition.since(), max);
      backoffs.put(step, new Backoff(0, clock.now() + delay, clock.now() + delay));
    }
    if (inFlight.restartsGluster()) {
      // An observation would wait a full second for glusterd.
      return Math.max(
          repeatDelay(repetition.count(), timing), ReconcileTiming.BUSY_DEBOUNCE_MILLIS);
    }
    return inFlight.isEmpty() || step instanceof PoolStep
        ? repeatDelay(repetition.count(), timing)
        : Math.max(repeatDelay(repetition.count(), timing), ReconcileTiming.RESULT_BATCH_MILLIS);
  }

  /**
   * Returns 0 after the first completion: with no other step in flight, there are no results to
   * batch.
   */
  private static long repeatDelay(int count, ReconcileTiming timing) {
    int doublings = Math.min(count - 2, MAX_DOUBLINGS);
    return count == 1
        ? 0
        : Math.min(ReconcileTiming.DEBOUNCE_MILLIS << (doublings + 1), timing.maxInterval());
  }

  /**
   * Backs off a step that is stuck or keeps failing, because each attempt loads its node and writes
   * to every manager's disk. After ten minutes, the backoff is a tenth of the elapsed time. An
   * unsupported step is treated the same way, because it stays unsupported until the agent is
   * upgraded.
   */
  void handleResult(Step step, StepResult result, ReconcileTiming timing) {
    boolean retry = result instanceof StepResult.Retry || result instanceof StepResult.Stale;
    int count = retry ? retries.merge(step, 1, Integer::sum) : 0;
    boolean costly =
        count > MAX_FAST_RETRIES
            || (step instanceof SwarmStep.DeployStack && result instanceof StepResult.Retry);
    if (!retry) {
      retries.remove(step);
    }
    if (costly
        || result instanceof StepResult.Blocked
        || result instanceof StepResult.Unsupported) {
      backOff(step, timing);
    } else {
      backoffs.remove(step);
    }
  }

  private void backOff(Step step, ReconcileTiming timing) {
    int count = Optional.ofNullable(backoffs.get(step)).map(Backoff::count).orElse(0);
    long delay =
        Math.min(timing.retryDelay() << Math.min(count, MAX_DOUBLINGS), timing.maxStuckBackoff());
    long quietFor = clock.now() - quietSince;
    long extendedDelay =
        quietFor < STABLE_AFTER_MILLIS ? delay : Math.min(quietFor / 10, MAX_BACKOFF_MILLIS);
    backoffs.put(step, new Backoff(count + 1, clock.now() + delay, clock.now() + extendedDelay));
  }

  /** Returns whether any step is deferred, in which case the next pass is not urgent. */
  boolean hasDeferredSteps() {
    return inFlight.hasUnobserved()
        || !skipped.isEmpty()
        || backoffs.keySet().stream().anyMatch(this::isDeferred);
  }

  /** Returns the steps that are not deferred. Intent is recorded only for these. */
  List<Step> dueSteps(Plan plan) {
    return plan.steps().stream().filter(step -> !isDeferred(step)).toList();
  }

  static List<NodeStep> nodeSteps(List<Step> due) {
    return due.stream().filter(NodeStep.class::isInstance).map(NodeStep.class::cast).toList();
  }

  boolean isDeferred(Step step) {
    return skipped.contains(step)
        || inFlight.isUnobserved(step)
        || Optional.ofNullable(backoffs.get(step))
            .filter(backoff -> clock.now() < backoff.until())
            .isPresent();
  }

  /** Returns the milliseconds since a plan last had steps. */
  long idleFor() {
    return clock.now() - lastWorkAt;
  }
}
