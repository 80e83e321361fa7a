package org.personalcontainers.cli.user;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.json.JsonCodec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl user enroll}. */
final class UserEnrollCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl user enroll NAME [OPTIONS]",
            List.of(
                "Use it to set up another device or to renew a certificate. The code can be used"
                    + " once, expires after one hour and replaces an unused code. Existing"
                    + " certificates stay valid."),
            List.of("pcctl user enroll anna", "pcctl user enroll prometheus --metrics"))
        .addOption(UserOptions.metricsOption())
        .addOption(CliOptions.dryRun())
        .addPositional(CliOptions.positional(0, "1", "NAME", "User name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return requestCode(
        ApiEndpoints.CREATE_ENROLLMENT
            .with(ApiParameters.USER, UserOptions.name(args))
            .withBody(new Enrollment.Request(UserOptions.purpose(args))),
        args,
        console);
  }

  /** Sends the request and prints the enrollment code. */
  static ExitCode requestCode(
      ApiCall<?, Enrollment.Created> call, ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      Enrollment.Created created = UserOptions.send(client, call, args);
      List<List<String>> rows =
          UserOptions.isDryRun(args)
              ? List.of(
                  List.of("user", created.name().value()),
                  List.of("code", "would be created and shown once"))
              : List.of(
                  List.of("code", created.code()),
                  List.of(
                      "valid for",
                      "one use, within "
                          + HumanDurations.format(Duration.ofSeconds(created.ttlSeconds()))),
                  List.of(
                      "to use it, run",
                      "pcctl context add NAME " + LeaderAddress.of(client).url()));
      new ResponseOutput<>(
              JsonCodec.of(Enrollment.Created.class), created, List.of(new TextTable(rows)))
          .print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }
}
