package org.personalcontainers.core.check;

import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;

/** Checks that jobs run only for running operations. */
record JobRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    Operations operations = context.ledger().operations();
    if (step instanceof HostStep.StartJob start && !operations.isRunning(start.id().operation())) {
      violations.add(PlanInvariant.NOT_IN_LEDGER, step, "the operation is not running");
    }
  }
}
