package org.personalcontainers.cli.backup;

import java.util.List;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl cluster resume}. */
public final class ClusterResumeCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl cluster resume [--yes]",
            List.of(
                "Resumes backups, image updates and the heartbeat after pcctl cluster restore. This cluster",
                "then continues the history of its original, and deletes old backups from it."),
            List.of("pcctl cluster resume"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        MessageOutput.of(
                "cluster", client.cluster().value(), "Would resume cluster " + client.cluster())
            .print(console.out(), OutputFormat.of(args));
        return ExitCode.SUCCESS;
      }
      if (ConfirmationPrompt.confirm(
              "Is the original of cluster " + client.cluster() + " gone for good?", args, console)
          != ConfirmationPrompt.Choice.YES) {
        return ExitCode.FAILURE;
      }
      client.send(ApiEndpoints.RESUME_CLUSTER);
      MessageOutput.of(
              "cluster", client.cluster().value(), "Cluster " + client.cluster() + " is resumed")
          .print(console.out(), OutputFormat.of(args));
      return ExitCode.SUCCESS;
    }
  }
}
