package org.personalcontainers.cli.registry;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.RegistryList;
import org.personalcontainers.core.image.RegistryHost;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl registry login}. */
final class RegistryLoginCommand implements CliCommand {
  private static final String USERNAME = "--username";
  private static final String PASSWORD_STDIN = "--password-stdin";

  /** More than the manager accepts. */
  private static final int MAX_PASSWORD_BYTES = 64 * 1024;

  @Override
  public CommandSpec spec() {
    return RegistryCommands.addArguments(
        HelpPage.of(
                "pcctl registry login [REGISTRY] [OPTIONS]",
                List.of(
                    "Verifies the credentials and stores them encrypted. All nodes then use them to"
                        + " pull images.",
                    "Existing services get them too, without a restart. Run it again to change the"
                        + " password.",
                    "Every deployer can run the images that this login can read, so prefer a"
                        + " read-only token."),
                List.of(
                    "pcctl registry login",
                    "pcctl registry login registry.example.org:5000 --username ci",
                    "echo \"$TOKEN\" | pcctl registry login ghcr.io -u anna --password-stdin"))
            .addOption(CliOptions.value("NAME", "User name", "-u", USERNAME))
            .addOption(
                CliOptions.flag("Read the password or token from standard input", PASSWORD_STDIN)));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    RegistryHost registry = RegistryCommands.registry(args);
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      var request =
          ApiEndpoints.REGISTRY_LOGIN
              .call(readLogin(registry, args, console))
              .with(ApiParameters.REGISTRY, registry);
      client.send(dryRun ? request.dryRun() : request);
    }
    String message =
        dryRun
            ? "The credentials for " + registry + " are valid. Nothing was stored."
            : "Logged in to " + registry + ".";
    MessageOutput.of("registry", registry.value(), message).print(console.out(), format);
    return ExitCode.SUCCESS;
  }

  private static RegistryList.LoginRequest readLogin(
      RegistryHost registry, ParseResult args, CliConsole console) {
    Optional<String> username = Optional.ofNullable(args.matchedOptionValue(USERNAME, null));
    if (CliOptions.isSet(args, PASSWORD_STDIN)) {
      return new RegistryList.LoginRequest(
          username.orElseThrow(
              () -> CliException.invalidInput(PASSWORD_STDIN + " requires " + USERNAME)),
          readStdin(console));
    }
    if (!PasswordPrompt.isInteractive(console)) {
      throw CliException.invalidInput("cannot prompt for the password without a terminal")
          .withHint("use " + USERNAME + " and " + PASSWORD_STDIN);
    }
    return new RegistryList.LoginRequest(
        username.orElseGet(() -> promptUsername(registry, console)),
        PasswordPrompt.read("Password or token: ", console));
  }

  private static String promptUsername(RegistryHost registry, CliConsole console) {
    console.err().print("Username for " + registry + ": ");
    console.err().flush();
    return console.readLine().orElse("").strip();
  }

  /** Drops a final line break, like Docker. */
  private static String readStdin(CliConsole console) {
    try {
      return new String(console.in().readNBytes(MAX_PASSWORD_BYTES), StandardCharsets.UTF_8)
          .replaceFirst("\\r?\\n\\z", "");
    } catch (IOException e) {
      throw CliException.failed("cannot read standard input: " + e.getMessage());
    }
  }
}
