package org.personalcontainers.core.check;

import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.step.Step;

/** Checks that every destructive step has an approval for exactly this step and revision. */
final class ApprovalRules {
  private final ValidationContext context;
  private final ViolationCollector violations;

  ApprovalRules(ValidationContext context, ViolationCollector violations) {
    this.context = context;
    this.violations = violations;
  }

  void check(Step step) {
    if (!step.needsApproval()) {
      return;
    }
    ApprovalId required = ApprovalIds.idFor(step, context.ledger().revision());
    if (!context.ledger().approvals().contains(required)) {
      violations.add(PlanInvariant.UNAPPROVED, step, "approval " + required + " is missing");
    }
  }
}
