package org.personalcontainers.manager.control.preview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanFormatter;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.manager.control.planner.Planner;

/** Builds the API representation of plans. */
public final class PlanView {
  private PlanView() {}

  /** Previews all passes until convergence, using the same planner as the reconciler. */
  public static PlanResponse preview(PlanningInput input) {
    PlanPreview preview = PlanPreview.of(new Planner(), input);
    List<PlanResponse.Step> steps = new ArrayList<>();
    for (int pass = 0; pass < preview.passes().size(); pass++) {
      steps.addAll(steps(pass + 1, preview.passes().get(pass)));
    }
    return new PlanResponse(
        input.spec().cluster(), input.ledger().revision(), steps, waits(preview.remaining()));
  }

  public static List<PlanResponse.Step> steps(int pass, Plan plan) {
    return plan.steps().stream().map(step -> step(pass, step)).toList();
  }

  public static PlanResponse.Step step(int pass, Step step) {

    return new PlanResponse.Step(pass, step.targetNode(), step.action(), step.impact());
  }

  public static List<PlanResponse.Wait> waits(Plan plan) {
    return plan.waiting().stream().map(PlanView::wait).toList();
  }

  public static PlanResponse.Wait wait(DeferredChange waiting) {
    return new PlanResponse.Wait(
        kind(waiting.reason()),
        waiting.subject(),
        waiting.node(),
        PlanFormatter.message(waiting),
        PlanFormatter.remedy(waiting.reason()),
        approval(waiting.reason()));
  }

  private static Optional<ApprovalId> approval(Reason reason) {
    return reason instanceof Reason.NeedsApproval(ApprovalId id, Step step)
        ? Optional.of(id)
        : Optional.empty();
  }

  private static PlanResponse.Kind kind(Reason reason) {
    return switch (reason) {
      case Reason.Unreachable _, Reason.Unknown _ -> PlanResponse.Kind.NODE;
      case Reason.Prerequisite _, Reason.Queued _, Reason.Busy _ -> PlanResponse.Kind.DEPENDENCY;
      case Reason.InProgress _ -> PlanResponse.Kind.OPERATION;
      case Reason.Unsafe _ -> PlanResponse.Kind.SAFETY;
      case Reason.NeedsApproval(_, Step step) ->
          step.impact() == Impact.DEFERRABLE
              ? PlanResponse.Kind.OPTIONAL_APPROVAL
              : PlanResponse.Kind.APPROVAL;
      case Reason.NeedsOperator _ -> PlanResponse.Kind.MANUAL_ACTION;
      case Reason.Advisory _, Reason.Unmanaged _ -> PlanResponse.Kind.UNMANAGED;
    };
  }
}
