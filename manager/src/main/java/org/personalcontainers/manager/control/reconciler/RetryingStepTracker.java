package org.personalcontainers.manager.control.reconciler;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;

/** Tracks steps that keep returning {@code Retry}, with the start time and the last reason. */
public final class RetryingStepTracker {
  /** Shorter delays are transient and are not reported. */
  private static final long REPORT_AFTER_MILLIS = 60_000;

  /** After this time an agent returns {@code Retry} even for a job that is making progress. */
  private static final long CALL_TIMEOUT_MILLIS = 25_000;

  private final Map<NodeStep, RetryStreak> streaks = new HashMap<>();

  /**
   * Steps that may be making progress or whose state is unknown. They are not reported and do not
   * age.
   */
  private Set<NodeStep> suspended = Set.of();

  /** The reconciler's clock at the last pass. */
  private long now;

  /** Consecutive {@code Retry} results of one step. */
  private record RetryStreak(long since, StepResult.Retry last) {
    RetryStreak shiftedBy(long milliseconds) {
      return new RetryStreak(since + milliseconds, last);
    }
  }

  public void onPlanned(ReconcilePass pass) {
    long elapsed = pass.at() - now;
    now = pass.at();
    Set<Step> active = activeSteps(pass);
    active.forEach(this::mergeJoinAttempts);
    suspended =
        streaks.keySet().stream()
            .filter(step -> isSuspended(step, pass))
            .collect(Collectors.toSet());
    streaks
        .keySet()
        .removeIf(
            step -> !suspended.contains(step) && Collections.disjoint(active, relatedSteps(step)));
    suspended.forEach(
        step -> streaks.computeIfPresent(step, (_, streak) -> streak.shiftedBy(elapsed)));
  }

  /** Returns planned and running steps. A join is not planned while it is running. */
  private static Set<Step> activeSteps(ReconcilePass pass) {
    Set<Step> steps = new HashSet<>(pass.plan().steps());
    for (Observation observation : pass.input().observations().values()) {
      if (observation instanceof Observation.Reachable(_, List<AgentJob> jobs)) {
        jobs.forEach(job -> steps.add(job.step()));
      }
    }
    return steps;
  }

  /** A node may try to join through different managers. These attempts count as one delay. */
  private void mergeJoinAttempts(Step step) {
    if (step instanceof DaemonStep.JoinSwarm join) {
      streaks.keySet().stream()
          .filter(other -> other instanceof DaemonStep.JoinSwarm)
          .filter(other -> other.node().equals(join.node()))
          .findFirst()
          .flatMap(other -> Optional.ofNullable(streaks.remove(other)))
          .ifPresent(streak -> streaks.put(join, streak));
    }
  }

  /** Returns whether the step's node is unreachable or its job has run longer than one call. */
  private static boolean isSuspended(NodeStep step, ReconcilePass pass) {
    Observation observed = pass.input().observations().get(step.node());
    return observed instanceof Observation.Unreachable
        || (observed instanceof Observation.Reachable(_, List<AgentJob> jobs)
            && jobs.stream()
                .filter(job -> job.step().equals(step))
                .anyMatch(job -> job.runningFor().toMillis() >= CALL_TIMEOUT_MILLIS));
  }

  /** Returns the step and its helper steps: a hung join is abandoned before the next attempt. */
  public static Set<NodeStep> relatedSteps(NodeStep step) {
    boolean joins = step instanceof DaemonStep.JoinSwarm || step instanceof DaemonStep.InitSwarm;
    return joins ? Set.of(step, new DaemonStep.AbandonJoin(step.node())) : Set.of(step);
  }

  public void onResult(NodeStep step, StepResult result) {
    mergeJoinAttempts(step);
    // A step that is planned again and again, and is always stale, makes no progress either.
    StepResult outcome =
        result instanceof StepResult.Stale(String reason) ? new StepResult.Retry(reason) : result;
    if (outcome instanceof StepResult.Retry retry) {
      streaks.merge(
          step,
          new RetryStreak(now, retry),
          (streak, next) -> new RetryStreak(streak.since(), next.last()));
    } else {
      streaks.remove(step);
    }
  }

  public void clear() {
    streaks.clear();
  }

  /** Returns the steps that have been delayed long enough to report, with the last reason. */
  public Map<NodeStep, StepResult.Retry> all() {
    Map<NodeStep, StepResult.Retry> all = new HashMap<>();
    streaks.forEach((step, streak) -> {
      if (now - streak.since() >= REPORT_AFTER_MILLIS && !suspended.contains(step)) {
        all.put(step, streak.last());
      }
    });
    return Map.copyOf(all);
  }
}
