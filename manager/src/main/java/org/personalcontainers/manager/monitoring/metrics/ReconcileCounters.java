package org.personalcontainers.manager.monitoring.metrics;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StepResult.Outcome;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.PlanFunction;
import org.personalcontainers.manager.control.reconciler.ReconcileListener;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;

/**
 * Counts the reconciler's callbacks and delegates them to the next listener. Any thread can read
 * the counts.
 */
public final class ReconcileCounters implements ReconcileListener {
  private final ReconcileListener next;
  private final Map<Outcome, LongAdder> outcomes = new EnumMap<>(Outcome.class);
  private final LongAdder dispatched = new LongAdder();
  private final LongAdder leaderStarts = new LongAdder();
  private final LongAdder invalidPlans = new LongAdder();
  private final LongAdder plans = new LongAdder();
  private final LongAdder planningNanos = new LongAdder();

  public ReconcileCounters(ReconcileListener next) {
    this.next = next;
    for (Outcome outcome : Outcome.values()) {
      outcomes.put(outcome, new LongAdder());
    }
  }

  /** Wraps the planner to measure how often and how long it runs. */
  public PlanFunction timed(PlanFunction planner) {
    return input -> {
      long start = System.nanoTime();
      try {
        return planner.plan(input);
      } finally {
        plans.increment();
        planningNanos.add(System.nanoTime() - start);
      }
    };
  }

  long steps(Outcome outcome) {
    return Objects.requireNonNull(outcomes.get(outcome)).sum();
  }

  long dispatched() {
    return dispatched.sum();
  }

  /** Returns how often this manager started reconciling as leader. */
  long leaderStarts() {
    return leaderStarts.sum();
  }

  long invalidPlans() {
    return invalidPlans.sum();
  }

  long plans() {
    return plans.sum();
  }

  Duration planningTime() {
    return Duration.ofNanos(planningNanos.sum());
  }

  @Override
  public void onLeadershipStarted(long term) {
    leaderStarts.increment();
    next.onLeadershipStarted(term);
  }

  @Override
  public void onLeadershipEnded(String reason, boolean awaitsBootstrap) {
    next.onLeadershipEnded(reason, awaitsBootstrap);
  }

  @Override
  public void onObserved(NodeName node, Duration duration) {
    next.onObserved(node, duration);
  }

  @Override
  public void onPlanned(ReconcilePass pass) {
    next.onPlanned(pass);
  }

  @Override
  public void onInvalidPlan(ReconcilePass pass, List<PlanViolation> violations) {
    invalidPlans.increment();
    next.onInvalidPlan(pass, violations);
  }

  @Override
  public void onChangeFailed(RuntimeException failure) {
    next.onChangeFailed(failure);
  }

  @Override
  public void onApprovalExpired(ApprovalId approval) {
    next.onApprovalExpired(approval);
  }

  @Override
  public void onDispatched(Fence fence, NodeStep step) {
    dispatched.increment();
    next.onDispatched(fence, step);
  }

  @Override
  public void onStepResult(NodeStep step, StepResult result) {
    Objects.requireNonNull(outcomes.get(result.outcome())).increment();
    next.onStepResult(step, result);
  }
}
