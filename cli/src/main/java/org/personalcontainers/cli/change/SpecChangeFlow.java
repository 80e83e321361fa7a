package org.personalcontainers.cli.change;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.value.NodeName;

/**
 * Runs a change of the cluster spec: previews it, shows the plan, asks for confirmation, applies it
 * and waits for convergence.
 *
 * @param node present if the change concerns only this node
 */
public record SpecChangeFlow(Invocation cli, Optional<NodeName> node) {
  public SpecChangeFlow(Invocation cli) {
    this(cli, Optional.empty());
  }

  public ExitCode execute(ApiCall<?, ApplySpecResult> request) {
    ApplySpecResult preview = cli.send(request.dryRun());
    if (preview.outcome() == ApplySpecResult.Outcome.UNCHANGED) {
      return reportUnchanged(preview);
    }
    return confirm(preview).orElseGet(() -> applyAndWatch(request));
  }

  /** Shows the preview. Returns the exit code if this is a dry run or the user declines. */
  public Optional<ExitCode> confirm(ApplySpecResult preview) {
    boolean dryRun = cli.isDryRun();
    if (dryRun || cli.printsTables()) {
      show(preview);
    } else {
      // The user must see the plan before confirming, even if standard output is redirected.
      PlanTables.tables(preview.plan()).forEach(table -> table.print(cli.err()));
    }
    if (dryRun) {
      return Optional.of(ExitCode.SUCCESS);
    }
    String question = "Apply these changes to cluster " + preview.plan().cluster() + "?";
    return cli.confirm(question) ? Optional.empty() : Optional.of(ExitCode.FAILURE);
  }

  private ExitCode reportUnchanged(ApplySpecResult preview) {
    if (cli.printsTables()) {
      cli.out()
          .print(
              "No changes: cluster %s already has this spec (revision %d)\n"
                  .formatted(preview.plan().cluster(), preview.revision()));
    } else {
      show(preview);
    }
    return cli.isDryRun() || cli.isSet(CliOptions.NO_WAIT)
        ? ExitCode.SUCCESS
        : currentResult(preview.revision());
  }

  /**
   * The spec may be stored but not yet applied, so a repeated command reports the current progress.
   */
  private ExitCode currentResult(long revision) {
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(cli.client(), cli.console(), cli.format())) {
      return watch.checkRevision(revision);
    }
  }

  private void show(ApplySpecResult change) {
    if (cli.printsTables() && !change.diff().isEmpty()) {
      cli.out().print(change.diff() + "\n");
    }
    List<TextTable> tables = PlanTables.tables(change.plan());
    cli.print(change, tables);
  }

  private ExitCode applyAndWatch(ApiCall<?, ApplySpecResult> request) {
    try (ReconcileProgressWatcher watch =
        new ReconcileProgressWatcher(cli.client(), cli.console(), cli.format())) {
      ApplySpecResult change = cli.send(request);
      if (!cli.printsTables()) {
        show(change);
      } else if (change.outcome() == ApplySpecResult.Outcome.CHANGED) {
        cli.out().print("Revision " + change.revision() + " saved.\n");
      }
      return cli.isSet(CliOptions.NO_WAIT)
          ? ExitCode.SUCCESS
          : node.map(it -> watch.awaitNode(change.revision(), it))
              .orElseGet(() -> watch.awaitConvergence(change.revision()));
    }
  }
}
