package org.personalcontainers.cli.change;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ApprovalList;
import org.personalcontainers.core.step.Impact;
import picocli.CommandLine.ParseResult;

/** Lists, confirms and grants approvals for destructive steps. */
public record ApprovalPrompt(ApiClient client, ParseResult args, CliConsole console) {

  /** Returns all open approvals, including those that are granted but not yet executed. */
  public List<ApprovalList.Approval> list() {
    return client.send(ApiEndpoints.LIST_APPROVALS).approvals();
  }

  /** Asks the user for confirmation. Throws if there is no terminal. */
  public boolean confirm(ApprovalList.Approval approval) {
    String risk = approval.impact() == Impact.DEFERRABLE ? "interrupt services" : "destroy data";
    console.warn("this step can " + risk + ": " + approval.text());
    return ConfirmationPrompt.confirm(
            "Approve this step in cluster " + client.cluster() + "?", args, console)
        == ConfirmationPrompt.Choice.YES;
  }

  /** Grants the approval and returns it. */
  public ApprovalList.Approval approve(ApprovalList.Approval approval) {
    return client.send(ApiEndpoints.APPROVE.with(ApiParameters.APPROVAL, approval.id()));
  }
}
