package org.personalcontainers.cli.registry;

import java.util.List;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.spec.InvalidValueException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The {@code pcctl registry} command group. */
public final class RegistryCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("login", "Log the cluster in to a registry", new RegistryLoginCommand()),
        new Subcommand<>("ls", "List registry logins", new RegistryListCommand()),
        new Subcommand<>(
            "logout", "Log the cluster out of a registry", new RegistryLogoutCommand()));
  }

  /** Adds the arguments that login and logout share. */
  static CommandSpec addArguments(CommandSpec spec) {
    return spec.addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option())
        .addPositional(
            CliOptions.positional(
                0, "0..1", "REGISTRY", "Host name and port (default: docker.io)"));
  }

  static RegistryHost registry(ParseResult args) {
    try {
      return RegistryHost.parse(args.matchedPositionalValue(0, RegistryHost.DOCKER_HUB.value()));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(e.problem()).withHint(e.remedy());
    }
  }
}
