package org.personalcontainers.cli.user;

import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Collectors;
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
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserList;
import org.personalcontainers.core.api.UserName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl user totp}. */
final class UserTotpCommand implements CliCommand {
  private static final String OFF = "--off";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl user totp NAME [OPTIONS]",
            List.of(
                "Prints a key for an authenticator app, and asks for its first code. From then on, a login with the password also needs a code. Certificates, tokens and login links do not."),
            List.of("pcctl user totp anna", "pcctl user totp anna --off"))
        .addOption(
            CliOptions.flag("Turn the codes off, for example after the device was lost", OFF))
        .addOption(CliOptions.dryRun())
        .addPositional(CliOptions.positional(0, "1", "NAME", "User name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    UserName name = UserOptions.name(args);
    boolean off = CliOptions.isSet(args, OFF);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      var disable = ApiEndpoints.DISABLE_TOTP.with(ApiParameters.USER, name);
      // The dry run finds an unknown user before the prompt.
      UserOptions.send(client, off ? disable : disable.dryRun(), args);
      if (!off && !UserOptions.isDryRun(args)) {
        String secret =
            new SecureRandom()
                .ints(32, 0, 32)
                .mapToObj(i -> UserList.TotpSetup.ALPHABET.substring(i, i + 1))
                .collect(Collectors.joining());
        console
            .err()
            .println(
                "Add this key to your authenticator app: "
                    + secret
                    + "\nThen enter the code that it shows:");
        client.send(
            ApiEndpoints.ENABLE_TOTP
                .call(new UserList.TotpSetup(secret, console.readLine().orElse("")))
                .with(ApiParameters.USER, name));
      }
    }
    MessageOutput.of(
            "user",
            name.value(),
            "One-time codes "
                + (UserOptions.isDryRun(args) ? "would be " : "are ")
                + (off ? "off" : "on")
                + " for user "
                + name
                + ".")
        .print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
