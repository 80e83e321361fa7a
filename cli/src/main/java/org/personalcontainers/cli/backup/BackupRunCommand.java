package org.personalcontainers.cli.backup;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.BackupMessages;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.spec.StackName;

/** {@code pcctl backup run} and {@code pcctl backup test}. */
record BackupRunCommand(boolean tests) {

  CliCommand command() {
    String command = tests ? "pcctl backup test" : "pcctl backup run";
    return CliCommand.api(command + " [STACK...] [--no-wait] [--output FORMAT]")
        .description(
            tests
                ? List.of(
                    "Restores the last backup into scratch space, verifies the files, and loads each dump into",
                    "a temporary container. Of large data it restores a sample. The stacks are not affected.")
                : List.of(
                    "Backs up one stack after the other. The exit code is 1 if any backup fails."))
        .examples(command, command + " gitea")
        .optionalArguments("STACK", "Stack names (default: all, and the cluster itself)")
        .add(CliOptions.dryRun(), CliOptions.noWait())
        .runs(this::run);
  }

  private ExitCode run(Invocation cli) {
    List<StackName> stacks =
        Stream.of(cli.arguments(0)).map(name -> CliOptions.parse(name, StackName::new)).toList();
    var endpoint = tests ? ApiEndpoints.START_RESTORE_TESTS : ApiEndpoints.START_BACKUPS;
    if (cli.isDryRun()) {
      OperationList planned =
          cli.send(endpoint.call(new BackupMessages.Selection(stacks)).dryRun());
      TextTable table =
          new TextTable(
              planned.operations().stream()
                  .map(it -> List.of("Would " + it.description()))
                  .toList());
      return cli.print(planned, table);
    }
    return new OperationWatcher(cli)
        .watchAll(
            cli.send(endpoint.call(new BackupMessages.Selection(stacks))).operations(), false);
  }
}
