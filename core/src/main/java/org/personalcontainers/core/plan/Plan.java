package org.personalcontainers.core.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.personalcontainers.core.step.Step;

/** The steps that can run now, and the reasons why other changes have to wait. */
public record Plan(List<Step> steps, List<DeferredChange> waiting) {
  public Plan {
    steps = List.copyOf(steps);
    waiting = List.copyOf(waiting);
  }

  /** Returns the planned steps, and the running steps that hold a lock that the plan waits for. */
  public Set<Step> unfinishedSteps() {
    Set<Step> unfinished = new HashSet<>(steps);
    for (DeferredChange change : waiting) {
      if (change.reason() instanceof DeferredChange.Reason.Busy(Step running)) {
        unfinished.add(running);
      }
    }
    return unfinished;
  }

  /** Returns whether nothing is left to do, except for items that only the operator can resolve. */
  public boolean isConverged() {
    return steps.isEmpty() && waiting.stream().allMatch(DeferredChange::isFinal);
  }

  /** Returns whether nothing is left to do but to let the running operations work. */
  public boolean awaitsOnlyOperations() {
    return steps.isEmpty()
        && waiting.stream()
            .allMatch(
                it -> it.isFinal() || it.reason() instanceof DeferredChange.Reason.InProgress);
  }
}
