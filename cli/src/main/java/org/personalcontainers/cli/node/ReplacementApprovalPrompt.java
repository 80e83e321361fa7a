package org.personalcontainers.cli.node;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.ApprovalPrompt;
import org.personalcontainers.cli.change.ReconcileProgressWatcher;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.value.NodeName;

/**
 * Approves the steps that follow a node replacement. The user has confirmed those that rebuild the
 * node's storage from the other nodes. Any other one, such as giving up data that only the old
 * machine had, needs its own answer.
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
        .filter(approval -> isRebuild(approval) || approval.affectedNodes().contains(node))
        .toList();
  }

  private boolean isRebuild(ApprovalList.Approval approval) {
    return approval.rebuilds().equals(Optional.of(node));
  }

  /**
   * {@code --yes} does not count for the other steps, because the user has not seen them. The
   * prompt comes before the first approval is granted, because a running step hides the other
   * pending ones for several seconds.
   */
  private boolean approveAll(List<ApprovalList.Approval> pending) {
    List<ApprovalList.Approval> others = pending.stream().filter(it -> !isRebuild(it)).toList();
    if (!others.isEmpty()
        && (approvals.cli().isSet(CliOptions.YES) || !approvals.confirm(others))) {
      return false;
    }
    pending.forEach(this::grant);
    return true;
  }

  /**
   * The replace command cannot be repeated, so a rejected approval is only reported and is prompted
   * for again.
   */
  private void grant(ApprovalList.Approval confirmed) {
    try {
      approvals.cli().err().println("Approved: " + approvals.approve(confirmed).text());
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
