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

/** {@code pcctl operation retry}. */
final class OperationRetryCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return OperationCommands.withIdArgument(
            ApiGetCommand.helpPage(
                "pcctl operation retry ID [--yes] [--dry-run] [--output FORMAT]",
                List.of(
                    "If an operation that cluster.yml requires fails or is canceled, the cluster waits for",
                    "this command or for a change to cluster.yml. The new attempt gets a new ID.",
                    "A reboot or an upgrade resumes with the node at which it stopped. To repeat any other",
                    "operation that a command started, run that command again."),
                List.of("pcctl operation retry 3")))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    var call =
        ApiEndpoints.RETRY_OPERATION.with(ApiParameters.OPERATION, OperationCommands.id(args));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      OperationList.Item preview = client.send(call.with(ApiParameters.DRY_RUN, true));
      String name = "operation " + preview.id() + " (" + preview.description() + ")";
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        OperationText.print(preview, "Would retry " + name + ".", args, console);
      } else if (ConfirmationPrompt.confirm("Retry " + name + "?", args, console)
          == ConfirmationPrompt.Choice.YES) {
        String hint = client.withContext("pcctl cluster status --watch");
        OperationText.print(
            client.send(call),
            "Retrying " + name + ". To watch the progress, run: " + hint,
            args,
            console);
      } else {
        return ExitCode.FAILURE;
      }
      return ExitCode.SUCCESS;
    }
  }
}
