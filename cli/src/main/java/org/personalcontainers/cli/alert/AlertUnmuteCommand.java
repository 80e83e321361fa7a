package org.personalcontainers.cli.alert;

import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.health.FindingCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl alert unmute}. */
final class AlertUnmuteCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return AlertCommands.addArguments(
        HelpPage.of(
            "pcctl alert unmute CODE [OPTIONS]",
            List.of("Findings with this code that have lasted the grace period are then sent."),
            List.of("pcctl alert ls", "pcctl alert unmute NODE_UNREACHABLE")));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    FindingCode code = AlertCommands.code(args);
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      client.send(
          ApiEndpoints.UNMUTE_ALERT
              .with(ApiParameters.FINDING_CODE, code)
              .with(ApiParameters.DRY_RUN, dryRun));
    }
    String message = (dryRun ? "Would unmute " : "Unmuted ") + code + ".";
    MessageOutput.of("code", code.name(), message).print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
