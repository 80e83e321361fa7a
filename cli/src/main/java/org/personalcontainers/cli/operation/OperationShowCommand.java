package org.personalcontainers.cli.operation;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.change.PlanTables;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.operation.OperationId;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl operation show}. */
final class OperationShowCommand implements ApiGetCommand<OperationList.Item> {
  private static final String WATCH = "--watch";

  @Override
  public CommandSpec spec() {
    return OperationCommands.withIdArgument(
            ApiGetCommand.helpPage(
                "pcctl operation show ID [--watch [--yes]] [--output FORMAT]",
                List.of(
                    "With --watch, follows the operation and prompts for its approvals. The exit code is",
                    "then 0 if it succeeded, 1 if it failed or was canceled, and 4 or 5 if you need to act.",
                    "Ctrl-C stops watching; the operation continues."),
                List.of("pcctl operation show 3", "pcctl operation show 3 --watch")))
        .addOption(CliOptions.flag("Watch until the operation has finished", "-w", WATCH))
        .addOption(CliOptions.yes());
  }

  @Override
  public ApiCall<NoBody, OperationList.Item> request(ParseResult args) {
    return ApiEndpoints.GET_OPERATION.with(ApiParameters.OPERATION, OperationCommands.id(args));
  }

  @Override
  public List<TextTable> tables(OperationList.Item item) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("ID:", item.id().value()));
    rows.add(List.of("Description:", item.description()));
    rows.add(List.of("Status:", OperationText.status(item)));
    rows.add(List.of("Requested by:", item.requestedBy()));
    item.startedAt().ifPresent(time -> rows.add(List.of("Started:", format(time))));
    item.finishedAt().ifPresent(time -> rows.add(List.of("Finished:", format(time))));
    rows.add(List.of("Duration:", OperationText.duration(item)));
    item.message().ifPresent(message -> rows.add(List.of("Result:", message)));
    return List.of(new TextTable(rows), PlanTables.waiting(item.waiting()));
  }

  private static String format(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    if (!CliOptions.isSet(args, WATCH)) {
      return ApiGetCommand.super.run(args, console);
    }
    OperationId id = OperationCommands.id(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return new OperationWatcher(client, args, console).watch(id);
    }
  }
}
