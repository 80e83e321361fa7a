package org.personalcontainers.cli.change;

import java.util.List;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.step.Impact;

/** Lists, confirms and grants approvals for destructive steps. */
public record ApprovalPrompt(Invocation cli) {

  /** Returns all open approvals, including those that are granted but not yet executed. */
  public List<ApprovalList.Approval> list() {
    return cli.send(ControlApi.LIST_APPROVALS).approvals();
  }

  /** Returns an open approval without granting it. Throws if there is none with this ID. */
  public ApprovalList.Approval get(ApprovalId id) {
    return cli.send(ControlApi.APPROVE.with(ApiParameters.APPROVAL, id).dryRun());
  }

  /** Asks the user for confirmation. Throws if there is no terminal. */
  public boolean confirm(ApprovalList.Approval approval) {
    return confirm(List.of(approval));
  }

  /** Shows all steps, and asks once. */
  public boolean confirm(List<ApprovalList.Approval> approvals) {
    for (ApprovalList.Approval approval : approvals) {
      String risk = approval.impact() == Impact.DEFERRABLE ? "interrupt services" : "destroy data";
      cli.warn("this step can " + risk + ": " + approval.text());
    }
    return cli.confirm(
        "Approve %s in cluster %s?"
            .formatted(
                approvals.size() == 1 ? "this step" : "these " + approvals.size() + " steps",
                cli.client().cluster()));
  }

  /** Grants the approval and returns it. */
  public ApprovalList.Approval approve(ApprovalList.Approval approval) {
    return cli.send(ControlApi.APPROVE.with(ApiParameters.APPROVAL, approval.id()));
  }
}
