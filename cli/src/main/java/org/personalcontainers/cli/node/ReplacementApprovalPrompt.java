package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.change.ApprovalPrompt;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApprovalList;
import org.personalcontainers.core.spec.NodeName;

/**
 * Prompts for the destructive steps that follow a node replacement, such as discarding the old
 * bricks. One answer approves the steps that are shown together; confirming the new machine or
 * passing {@code --yes} does not approve them.
 */
record ReplacementApprovalPrompt(NodeName node, ApprovalPrompt approvals, OutputFormat format) {
  /**
   * Prompts for the pending approvals, and repeats if granting them leads to new ones. Succeeds if
   * the user approved all of them.
   *
   * @param watchResult the result of the preceding watch
   */
  ExitCode resolve(ExitCode watchResult) {
    List<ApprovalList.Approval> pending = pendingApprovals();
    if (pending.isEmpty()) {
      if (watchResult != ExitCode.SUCCESS) {
        warn(
            "more approvals may be required\nTo list them, run: "
                + withContext("pcctl cluster approvals"));
      }
      return ExitCode.SUCCESS;
    }
    return approveAll(pending) ? resolve(watch()) : reportPending();
  }

  private void warn(String message) {
    approvals.cli().console().warn(message);
  }

  private String withContext(String command) {
    return approvals.cli().client().withContext(command);
  }

  private List<ApprovalList.Approval> pendingApprovals() {
    return UnreachableRetry.call(approvals.cli().console(), approvals::list).stream()
        .filter(approval -> approval.state() == ApprovalList.State.PENDING)
        .filter(approval -> approval.affectedNodes().contains(node))
        .toList();
  }

  /**
   * {@code --yes} does not count, because the user has not seen these steps. All prompts come
   * before the first approval is granted, because a running step hides the other pending ones for
   * several seconds.
   */
  private boolean approveAll(List<ApprovalList.Approval> pending) {
    if (approvals.cli().isSet(CliOptions.YES)) {
      return false;
    }
    boolean confirmed = approvals.confirm(pending);
    if (confirmed) {
      pending.forEach(this::grant);
    }
    return confirmed;
  }

  /**
   * The replace command cannot be repeated, so a rejected approval is only reported and is prompted
   * for again.
   */
  private void grant(ApprovalList.Approval confirmed) {
    try {
      approvals.approve(confirmed);
    } catch (CliException rejected) {
      warn(String.valueOf(rejected.getMessage()));
    }
  }

  /** Lists the steps that were not approved, with the command that approves each. */
  private ExitCode reportPending() {
    pendingApprovals().forEach(approval -> warn(approvalHint(approval)));
    return ExitCode.APPROVAL_REQUIRED;
  }

  private String approvalHint(ApprovalList.Approval pending) {
    return "this step can destroy data: %s\nTo approve it, run: %s"
        .formatted(pending.text(), withContext("pcctl cluster approve " + pending.id()));
  }

  private ExitCode watch() {
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(approvals.cli().client(), approvals.cli().console(), format)) {
      return watch.awaitBriefly(0); // an approval creates no revision
    }
  }
}
