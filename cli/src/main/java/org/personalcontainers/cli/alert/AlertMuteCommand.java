package org.personalcontainers.cli.alert;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.AlertList;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl alert mute}. */
final class AlertMuteCommand implements CliCommand {
  private static final String FOR = "--for";

  @Override
  public CommandSpec spec() {
    return AlertCommands.addArguments(
        HelpPage.of(
                "pcctl alert mute CODE [--for DURATION] [OPTIONS]",
                List.of(
                    "The findings still appear in pcctl cluster status, and are sent if they outlast",
                    "the mute. An alert that was already sent still gets its resolution."),
                List.of(
                    "pcctl alert mute NODE_UNREACHABLE --for 2h",
                    "pcctl alert mute DISK_FILLING --for 7d"))
            .addOption(CliOptions.value("DURATION", "How long to mute (default: 1h)", FOR)));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    FindingCode code = AlertCommands.code(args);
    Duration duration = HumanDurations.parse(args.matchedOptionValue(FOR, "1h"));
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      AlertList.Mute mute =
          client.send(
              ApiEndpoints.MUTE_ALERT
                  .call(new AlertList.MuteRequest(duration.toSeconds()))
                  .with(ApiParameters.FINDING_CODE, code)
                  .with(ApiParameters.DRY_RUN, dryRun));
      String message =
          "%s %s for %s, until %s."
              .formatted(
                  dryRun ? "Would mute" : "Muted",
                  code,
                  HumanDurations.format(duration),
                  mute.until());
      TextTable text = new TextTable(List.of(List.of(message)));
      new ResponseOutput<>(JsonCodec.of(AlertList.Mute.class), mute, List.of(text))
          .print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }
}
