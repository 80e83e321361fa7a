package org.personalcontainers.core.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepLock;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;

/**
 * Checks that the steps of a plan can run concurrently with each other and with the running jobs.
 */
record ConcurrencyRules(ValidationContext context, ViolationCollector violations) {
  void check(List<Step> steps) {
    List<AgentJob> jobs = context.jobs();
    checkLocks(steps, jobs);
    checkPool(steps, jobs);
    checkDisruptions(steps);
  }

  /** A lock and the node on which it is held. The node is empty for a cluster-wide lock. */
  private record Claim(Object lock, Optional<NodeName> node) {}

  private void checkLocks(List<Step> steps, List<AgentJob> jobs) {
    if (steps.size() == 1 && jobs.isEmpty()) {
      return;
    }
    Map<Claim, Step> running = new HashMap<>();
    for (AgentJob job : jobs) {
      locks(job.step()).forEach(lock -> running.put(claim(lock, job.step()), job.step()));
    }
    Map<Claim, Step> planned = new HashMap<>();
    steps.forEach(step -> checkLocks(step, running, planned));
  }

  /** A step that is already running attaches to its job, but must not appear twice in one plan. */
  private void checkLocks(Step step, Map<Claim, Step> running, Map<Claim, Step> planned) {
    for (Object lock : locks(step)) {
      Claim claim = claim(lock, step);
      Step job = running.get(claim);
      if (job != null && !job.equals(step)) {
        violations.add(PlanInvariant.SHARED_LOCK, step, lock + " is held by " + job);
      }
      Step other = planned.put(claim, step);
      if (other != null) {
        violations.add(PlanInvariant.SHARED_LOCK, step, lock + " is needed by " + other);
      }
    }
  }

  /**
   * Uses a ledger entry as its own lock, which avoids converting it to a string each time. The pool
   * lock has a separate invariant.
   */
  private static Iterable<?> locks(Step step) {
    return switch (step) {
      case WriteLedger(var entry) -> List.of(entry);
      case PoolStep transaction -> List.of();
      case NodeStep nodeStep -> nodeStep.locks();
    };
  }

  private static Claim claim(Object lock, Step step) {
    boolean onNode =
        lock instanceof StepLock(StepLock.Kind kind, _) && kind.scope() == StepLock.Scope.NODE;
    return onNode && step instanceof NodeStep nodeStep
        ? new Claim(lock, Optional.of(nodeStep.node()))
        : new Claim(lock, Optional.empty());
  }

  private void checkPool(List<Step> steps, List<AgentJob> jobs) {
    Optional<Step> first = Optional.empty();
    for (Step step : steps) {
      if (step instanceof PoolStep) {
        first.ifPresent(other ->
            violations.add(
                PlanInvariant.TWO_POOL_OPERATIONS, step, "planned together with " + other));
        checkPoolAgainstJobs(step, jobs);
        first = Optional.of(step);
      }
    }
  }

  private void checkPoolAgainstJobs(Step step, List<AgentJob> jobs) {
    for (AgentJob job : jobs) {
      if (job.step() instanceof PoolStep && !job.step().equals(step)) {
        violations.add(PlanInvariant.TWO_POOL_OPERATIONS, step, job.step() + " is already running");
      }
    }
  }

  private void checkDisruptions(List<Step> steps) {
    Optional<Step> first = Optional.empty();
    for (Step step : steps) {
      if (step.impact() != Impact.SAFE) {
        first.ifPresent(other ->
            violations.add(PlanInvariant.TWO_DISRUPTIONS, step, "planned together with " + other));
        first = Optional.of(step);
      }
    }
  }
}
