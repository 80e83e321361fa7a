package org.personalcontainers.cli.registry;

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
import org.personalcontainers.core.image.RegistryHost;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl registry logout}. */
final class RegistryLogoutCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return RegistryCommands.addArguments(
        HelpPage.of(
            "pcctl registry logout [REGISTRY] [OPTIONS]",
            List.of(
                "Removes the credentials from the cluster and its services. Containers keep"
                    + " running,",
                "but a node that does not have a private image can no longer start it."),
            List.of("pcctl registry logout ghcr.io", "pcctl registry logout --dry-run")));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    RegistryHost registry = RegistryCommands.registry(args);
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    var request = ApiEndpoints.REGISTRY_LOGOUT.with(ApiParameters.REGISTRY, registry);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      client.send(dryRun ? request.dryRun() : request);
    }
    String message = (dryRun ? "Would log out of " : "Logged out of ") + registry + ".";
    MessageOutput.of("registry", registry.value(), message).print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
