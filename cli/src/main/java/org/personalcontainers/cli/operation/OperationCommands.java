package org.personalcontainers.cli.operation;

import java.time.Instant;
import java.util.List;
import org.personalcontainers.cli.change.PlanTables;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.value.InvalidValueException;

/** The {@code pcctl operation} command group. */
public final class OperationCommands {
  private static final String WATCH = "--watch";

  private OperationCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("ls", "List running and recent operations", OperationCommands::listCommand)
        .add("show", "Show an operation and its progress", OperationCommands::showCommand)
        .add("cancel", "Cancel a running operation", OperationCommands::cancelCommand)
        .add(
            "retry", "Start a failed or canceled operation again", OperationCommands::retryCommand);
  }

  private static CliCommand withIdArgument(CliCommand command) {
    return command.argument("ID", "Operation ID from pcctl operation ls");
  }

  private static OperationId id(Invocation cli) {
    try {
      return new OperationId(cli.argument(0));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(
          e.problem() + "\nTo list operations, run: pcctl operation ls");
    }
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl operation ls [--output FORMAT]")
        .description(
            """
            An operation is long-running work, such as moving a brick. It runs on the cluster, and
            continues after a power cut or a leader change. The last 30 finished ones are kept.
            """)
        .examples("pcctl operation ls", "pcctl operation ls --output json")
        .runs(OperationCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    OperationList response = cli.send(ControlApi.LIST_OPERATIONS);
    var rows =
        TextTable.builder("ID", "DESCRIPTION", "STATUS", "STARTED", "DURATION", "REQUESTED BY");
    for (OperationList.Item item : response.operations()) {
      rows.add(
          item.id().value(),
          item.description(),
          OperationText.status(item),
          item.startedAt()
              .map(start -> OperationText.between(start, Instant.now()) + " ago")
              .orElse("-"),
          OperationText.duration(item),
          item.requestedBy());
    }
    return cli.print(response, rows.build());
  }

  private static CliCommand showCommand() {
    return CliCommand.api("pcctl operation show ID [--watch [--yes]] [--output FORMAT]")
        .description(
            """
            With --watch, follows the operation and prompts for its approvals. The exit code is
            then 0 if it succeeded, 1 if it failed or was canceled, and 4 or 5 if you need to act.
            Ctrl-C stops watching; the operation continues.
            """)
        .examples("pcctl operation show 3", "pcctl operation show 3 --watch")
        .with(OperationCommands::withIdArgument)
        .flag("Watch until the operation has finished", "-w", WATCH)
        .add(CliOptions.yes())
        .runs(OperationCommands::show);
  }

  private static ExitCode show(Invocation cli) {
    if (!cli.isSet(WATCH)) {
      return cli.query(
          ControlApi.GET_OPERATION.with(ApiParameters.OPERATION, id(cli)),
          OperationCommands::showTables);
    }
    OperationId id = id(cli);
    return new OperationWatcher(cli).watch(id);
  }

  private static List<TextTable> showTables(OperationList.Item item) {
    var rows = TextTable.builder();
    rows.add("ID:", item.id().value());
    rows.add("Description:", item.description());
    rows.add("Status:", OperationText.status(item));
    rows.add("Requested by:", item.requestedBy());
    item.startedAt().ifPresent(time -> rows.add("Started:", StateLabels.time(time)));
    item.finishedAt().ifPresent(time -> rows.add("Finished:", StateLabels.time(time)));
    rows.add("Duration:", OperationText.duration(item));
    item.message().ifPresent(message -> rows.add("Result:", message));
    return List.of(rows.build(), PlanTables.waiting(item.waiting()));
  }

  private static CliCommand cancelCommand() {
    return CliCommand.api("pcctl operation cancel ID [--yes] [--dry-run] [--output FORMAT]")
        .description(
            "Stops the operation and its jobs. Steps that have already run are not undone. An",
            "operation that cannot stop safely is not canceled.")
        .examples("pcctl operation cancel 3")
        .with(OperationCommands::withIdArgument)
        .add(CliOptions.yes(), CliOptions.dryRun())
        .runs(OperationCommands::cancel);
  }

  private static ExitCode cancel(Invocation cli) {
    var call = ControlApi.CANCEL_OPERATION.with(ApiParameters.OPERATION, id(cli));
    OperationList.Item preview = cli.send(call.with(ApiParameters.DRY_RUN, true));
    String name = "operation " + preview.id() + " (" + preview.description() + ")";
    if (cli.isDryRun()) {
      OperationText.print(preview, "Would cancel " + name + ".", cli);
    } else if (cli.confirm("Cancel " + name + "?")) {
      OperationText.print(cli.send(call), "Canceled " + name + ".", cli);
    } else {
      return ExitCode.FAILURE;
    }
    return ExitCode.SUCCESS;
  }

  private static CliCommand retryCommand() {
    return CliCommand.api("pcctl operation retry ID [--yes] [--dry-run] [--output FORMAT]")
        .description(
            """
            If an operation that cluster.yml requires fails or is canceled, the cluster waits for
            this command or for a change to cluster.yml. The new attempt gets a new ID. A reboot or
            an upgrade resumes with the node at which it stopped. To repeat any other operation
            that a command started, run that command again.
            """)
        .examples("pcctl operation retry 3")
        .with(OperationCommands::withIdArgument)
        .add(CliOptions.yes(), CliOptions.dryRun())
        .runs(OperationCommands::retry);
  }

  private static ExitCode retry(Invocation cli) {
    var call = ControlApi.RETRY_OPERATION.with(ApiParameters.OPERATION, id(cli));
    OperationList.Item preview = cli.send(call.with(ApiParameters.DRY_RUN, true));
    String name = "operation " + preview.id() + " (" + preview.description() + ")";
    if (cli.isDryRun()) {
      OperationText.print(preview, "Would retry " + name + ".", cli);
    } else if (cli.confirm("Retry " + name + "?")) {
      String hint = cli.client().withContext("pcctl cluster status --watch");
      OperationText.print(
          cli.send(call), "Retrying " + name + ". To watch the progress, run: " + hint, cli);
    } else {
      return ExitCode.FAILURE;
    }
    return ExitCode.SUCCESS;
  }
}
