package org.personalcontainers.core.check;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.WriteLedger;

/**
 * Checks a plan against every invariant. It shares no logic with the planner, so that it does not
 * repeat the planner's bugs.
 */
public final class PlanValidator {
  private final ValidationContext context;
  private final ViolationCollector violations = new ViolationCollector();

  private PlanValidator(PlanningInput input) {
    this.context = new ValidationContext(input);
  }

  /** Returns all violations of the plan. */
  public static List<PlanViolation> validate(PlanningInput input, Plan plan) {
    if (plan.steps().isEmpty()) {
      return List.of();
    }
    PlanValidator validator = new PlanValidator(input);
    validator.check(plan.steps());
    return validator.violations.all();
  }

  private void check(List<Step> steps) {
    new ConcurrencyRules(context, violations).check(steps);
    new ManagerCountRules(context, violations).check(steps);
    new IpRangeRules(context, violations).check(steps);
    steps.forEach(this::check);
  }

  private void check(Step step) {
    new UnmanagedResourceRules(context, violations).check(step);
    new LedgerRules(context, violations).check(step);
    new StorageTlsRules(context, violations).check(step);
    checkApproval(step);
    new OperationRules(context, violations).check(step);
    new QuorumPreservationRules(context, violations).check(step);
    switch (step) {
      case NodeStep nodeStep -> checkNodeStep(nodeStep);
      case WriteLedger write -> new LedgerEntryRules(context, violations).check(write);
    }
  }

  /** Checks that every destructive step has an approval for exactly this step and revision. */
  private void checkApproval(Step step) {
    if (step.needsApproval()) {
      ApprovalId required = ApprovalIds.idFor(step, context.ledger().revision());
      if (!context.ledger().approvals().contains(required)) {
        violations.add(PlanInvariant.UNAPPROVED, step, "approval " + required + " is missing");
      }
    }
  }

  private void checkNodeStep(NodeStep nodeStep) {
    Optional<NodeStatus> status = context.status(nodeStep.node());
    if (status.isEmpty()) {
      violations.add(PlanInvariant.UNREACHABLE_NODE, nodeStep, nodeStep.node() + " is unreachable");
      return;
    }
    switch (nodeStep) {
      case HostStep.StartJob _, HostStep.RemoveJob _ -> {}
      case HostStep step -> violations.requireKnown(status.get().host(), "host status", step);
      case BlockStep step -> new BlockRules(context, violations).check(step, status.get());
      case SwarmStep step -> new SwarmRules(context, violations).check(step, status.get());
      case StorageStep step -> new StorageRules(context, violations).check(step, status.get());
    }
  }
}
