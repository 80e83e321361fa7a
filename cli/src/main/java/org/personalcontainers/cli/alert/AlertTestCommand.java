package org.personalcontainers.cli.alert;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.AlertList;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl alert test}. */
final class AlertTestCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl alert test [--dry-run] [--output FORMAT]",
            List.of(
                "The leader sends the notifications and calls the heartbeat URL.",
                "Exits with status 1 if a delivery fails."),
            List.of("pcctl alert test", "pcctl alert test --dry-run"))
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      AlertList.TestResult result =
          client.send(ApiEndpoints.TEST_ALERTS.with(ApiParameters.DRY_RUN, dryRun));
      TextTable table =
          AlertListCommand.channels(result.channels(), dryRun ? "Would be sent" : "Sent");
      new ResponseOutput<>(JsonCodec.of(AlertList.TestResult.class), result, List.of(table))
          .print(console.out(), format);
      return result.channels().stream().allMatch(channel -> channel.error().isEmpty())
          ? ExitCode.SUCCESS
          : ExitCode.FAILURE;
    }
  }
}
