package org.personalcontainers.cli.change;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Runs a change of the cluster spec: previews it, shows the plan, asks for confirmation, applies it
 * and waits for convergence.
 */
public final class SpecChangeFlow {
  /** Not static, so that building a help page does not initialize the codec. */
  private final JsonCodec<ApplySpecResult> codec = JsonCodec.of(ApplySpecResult.class);

  private final ApiClient client;
  private final ParseResult args;
  private final CliConsole console;
  private final OutputFormat format;

  public SpecChangeFlow(ApiClient client, ParseResult args, CliConsole console) {
    this.client = client;
    this.args = args;
    this.console = console;
    this.format = OutputFormat.of(args);
  }

  /** Returns a help page with the options that all changes of the spec or a stack share. */
  public static CommandSpec helpPage(
      String synopsis, List<String> description, List<String> examples) {
    return HelpPage.of(synopsis, description, examples)
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(CliOptions.noWait())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  public ExitCode execute(ApiCall<?, ApplySpecResult> request) {
    ApplySpecResult preview = client.send(request.dryRun());
    if (preview.outcome() == ApplySpecResult.Outcome.UNCHANGED) {
      return reportUnchanged(preview);
    }
    return confirm(preview).orElseGet(() -> applyAndWatch(request));
  }

  /** Shows the preview. Returns the exit code if this is a dry run or the user declines. */
  public Optional<ExitCode> confirm(ApplySpecResult preview) {
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    if (dryRun || format == OutputFormat.TABLE) {
      show(preview);
    } else {
      // The user must see the plan before confirming, even if standard output is redirected.
      PlanTables.tables(preview.plan()).forEach(table -> table.print(console.err()));
    }
    if (dryRun) {
      return Optional.of(ExitCode.SUCCESS);
    }
    String question = "Apply these changes to cluster " + preview.plan().cluster() + "?";
    return switch (ConfirmationPrompt.confirm(question, args, console)) {
      case NO -> Optional.of(ExitCode.FAILURE);
      case YES -> Optional.empty();
    };
  }

  private ExitCode reportUnchanged(ApplySpecResult preview) {
    if (format == OutputFormat.TABLE) {
      console
          .out()
          .print(
              "No changes: cluster %s already has this spec (revision %d)\n"
                  .formatted(preview.plan().cluster(), preview.revision()));
    } else {
      show(preview);
    }
    return CliOptions.isSet(args, CliOptions.DRY_RUN) || CliOptions.isSet(args, CliOptions.NO_WAIT)
        ? ExitCode.SUCCESS
        : currentResult(preview.revision());
  }

  /**
   * The spec may be stored but not yet applied, so a repeated command reports the current progress.
   */
  private ExitCode currentResult(long revision) {
    try (ReconcileProgressWatcher watch = new ReconcileProgressWatcher(client, console, format)) {
      return watch.checkRevision(revision);
    }
  }

  private void show(ApplySpecResult change) {
    if (format == OutputFormat.TABLE && !change.diff().isEmpty()) {
      console.out().print(change.diff() + "\n");
    }
    List<TextTable> tables = PlanTables.tables(change.plan());
    new ResponseOutput<>(codec, change, tables).print(console.out(), format);
  }

  private ExitCode applyAndWatch(ApiCall<?, ApplySpecResult> request) {
    try (ReconcileProgressWatcher watch = new ReconcileProgressWatcher(client, console, format)) {
      ApplySpecResult change = client.send(request);
      if (format != OutputFormat.TABLE) {
        show(change);
      } else if (change.outcome() == ApplySpecResult.Outcome.CHANGED) {
        console.out().print("Revision " + change.revision() + " saved.\n");
      }
      return CliOptions.isSet(args, CliOptions.NO_WAIT)
          ? ExitCode.SUCCESS
          : watch.awaitConvergence(change.revision());
    }
  }
}
