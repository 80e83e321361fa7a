package org.personalcontainers.cli.backup;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.BackupMessages;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup run} and {@code pcctl backup test}. */
record BackupRunCommand(boolean tests) implements CliCommand {
  @Override
  public CommandSpec spec() {
    String command = tests ? "pcctl backup test" : "pcctl backup run";
    return ApiGetCommand.helpPage(
            command + " [STACK...] [--no-wait] [--output FORMAT]",
            tests
                ? List.of(
                    "Restores the last backup into scratch space, verifies the files, and loads each dump into",
                    "a temporary container. Of large data it restores a sample. The stacks are not affected.")
                : List.of(
                    "Backs up one stack after the other. The exit code is 1 if any backup fails."),
            List.of(command, command + " gitea"))
        .addPositional(
            CliOptions.positionals(0, "STACK", "Stack names (default: all, and the cluster itself)")
                .toBuilder()
                .arity("0..*")
                .required(false)
                .build())
        .addOption(CliOptions.dryRun())
        .addOption(CliOptions.noWait());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    List<StackName> stacks =
        Stream.of(args.matchedPositionalValue(0, new String[0]))
            .map(name -> CliOptions.parse(name, StackName::new))
            .toList();
    var endpoint = tests ? ApiEndpoints.START_RESTORE_TESTS : ApiEndpoints.START_BACKUPS;
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        OperationList planned =
            client.send(endpoint.call(new BackupMessages.Selection(stacks)).dryRun());
        TextTable table =
            new TextTable(
                planned.operations().stream()
                    .map(it -> List.of("Would " + it.description()))
                    .toList());
        new ResponseOutput<>(JsonCodec.of(OperationList.class), planned, List.of(table))
            .print(console.out(), OutputFormat.of(args));
        return ExitCode.SUCCESS;
      }
      return new OperationWatcher(client, args, console)
          .watchAll(
              client.send(endpoint.call(new BackupMessages.Selection(stacks))).operations(), false);
    }
  }
}
