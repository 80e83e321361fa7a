package org.personalcontainers.cli.registry;

import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.RegistryList;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.value.InvalidValueException;

/** The {@code pcctl registry} command group. */
public final class RegistryCommands {
  private static final String USERNAME = "--username";
  private static final String PASSWORD_STDIN = "--password-stdin";

  private RegistryCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("login", "Log the cluster in to a registry", RegistryCommands::loginCommand)
        .add("ls", "List registry logins", RegistryCommands::listCommand)
        .add("logout", "Log the cluster out of a registry", RegistryCommands::logoutCommand);
  }

  /** Adds the arguments that login and logout share. */
  private static CliCommand addArguments(CliCommand command) {
    return command
        .add(CliOptions.dryRun(), OutputFormat.option(), EndpointResolver.option())
        .optionalArgument("REGISTRY", "Host name and port (default: docker.io)");
  }

  private static RegistryHost registry(Invocation cli) {
    try {
      return RegistryHost.parse(cli.findArgument(0).orElse(RegistryHost.DOCKER_HUB.value()));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(e.problem()).withHint(e.remedy());
    }
  }

  private static CliCommand loginCommand() {
    return CliCommand.of("pcctl registry login [REGISTRY] [OPTIONS]")
        .description(
            """
            Verifies the credentials and stores them encrypted. All nodes then use them to pull
            images. Existing services get them too, without a restart. Run it again to change the
            password. Every deployer can run the images that this login can read, so prefer a
            read-only token.
            """)
        .examples(
            "pcctl registry login",
            "pcctl registry login registry.example.org:5000 --username ci",
            "echo \"$TOKEN\" | pcctl registry login ghcr.io -u anna --password-stdin")
        .option("NAME", "User name", "-u", USERNAME)
        .flag("Read the password or token from standard input", PASSWORD_STDIN)
        .with(RegistryCommands::addArguments)
        .runs(RegistryCommands::login);
  }

  private static ExitCode login(Invocation cli) {
    RegistryHost registry = registry(cli);
    boolean dryRun = cli.isDryRun();
    // Fails before the password prompt if there is no cluster.
    ApiClient client = cli.client();
    var request =
        SecretApi.REGISTRY_LOGIN
            .call(readLogin(registry, cli))
            .with(ApiParameters.REGISTRY, registry);
    client.send(dryRun ? request.dryRun() : request);
    String message =
        dryRun
            ? "The credentials for " + registry + " are valid. Nothing was stored."
            : "Logged in to " + registry + ".";
    return cli.printMessage("registry", registry.value(), message);
  }

  private static RegistryList.LoginRequest readLogin(RegistryHost registry, Invocation cli) {
    Optional<String> username = cli.option(USERNAME);
    if (cli.isSet(PASSWORD_STDIN)) {
      return new RegistryList.LoginRequest(
          username.orElseThrow(
              () -> CliException.invalidInput(PASSWORD_STDIN + " requires " + USERNAME)),
          PasswordPrompt.readStdin(cli.console()));
    }
    if (!PasswordPrompt.isInteractive(cli.console())) {
      throw CliException.invalidInput("cannot prompt for the password without a terminal")
          .withHint("use " + USERNAME + " and " + PASSWORD_STDIN);
    }
    return new RegistryList.LoginRequest(
        username.orElseGet(() -> promptUsername(registry, cli.console())),
        PasswordPrompt.read("Password or token: ", cli.console()));
  }

  private static String promptUsername(RegistryHost registry, CliConsole console) {
    console.err().print("Username for " + registry + ": ");
    console.err().flush();
    return console.readLine().orElse("").strip();
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl registry ls [--output FORMAT]")
        .description("Passwords are never displayed.")
        .examples("pcctl registry ls", "pcctl registry ls --output json")
        .runs(RegistryCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    RegistryList response = cli.send(SecretApi.LIST_REGISTRIES);
    var rows = TextTable.builder("REGISTRY", "USERNAME", "UPDATED", "UPDATED BY");
    for (RegistryList.Registry registry : response.registries()) {
      rows.add(
          registry.host().value(),
          registry.username(),
          StateLabels.time(registry.at()),
          registry.by());
    }
    return cli.print(response, rows.build());
  }

  private static CliCommand logoutCommand() {
    return CliCommand.of("pcctl registry logout [REGISTRY] [OPTIONS]")
        .description(
            """
            Removes the credentials from the cluster and its services. Containers keep running, but
            a node that does not have a private image can no longer start it.
            """)
        .examples("pcctl registry logout ghcr.io", "pcctl registry logout --dry-run")
        .with(RegistryCommands::addArguments)
        .runs(RegistryCommands::logout);
  }

  private static ExitCode logout(Invocation cli) {
    RegistryHost registry = registry(cli);
    boolean dryRun = cli.isDryRun();
    var request = SecretApi.REGISTRY_LOGOUT.with(ApiParameters.REGISTRY, registry);
    cli.sendOrPreview(request);
    String message = (dryRun ? "Would log out of " : "Logged out of ") + registry + ".";
    return cli.printMessage("registry", registry.value(), message);
  }
}
