package org.personalcontainers.cli.operation;

import java.util.List;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.OperationList;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl operation cancel}. */
final class OperationCancelCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return OperationCommands.withIdArgument(
            ApiGetCommand.helpPage(
                "pcctl operation cancel ID [--yes] [--dry-run] [--output FORMAT]",
                List.of(
                    "Stops the operation and its jobs. Steps that have already run are not undone. An",
                    "operation that cannot stop safely is not canceled."),
                List.of("pcctl operation cancel 3")))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    var call =
        ApiEndpoints.CANCEL_OPERATION.with(ApiParameters.OPERATION, OperationCommands.id(args));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      OperationList.Item preview = client.send(call.with(ApiParameters.DRY_RUN, true));
      String name = "operation " + preview.id() + " (" + preview.description() + ")";
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        OperationText.print(preview, "Would cancel " + name + ".", args, console);
      } else if (ConfirmationPrompt.confirm("Cancel " + name + "?", args, console)
          == ConfirmationPrompt.Choice.YES) {
        OperationText.print(client.send(call), "Canceled " + name + ".", args, console);
      } else {
        return ExitCode.FAILURE;
      }
      return ExitCode.SUCCESS;
    }
  }
}
