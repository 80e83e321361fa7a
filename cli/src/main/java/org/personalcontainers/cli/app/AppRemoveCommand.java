package org.personalcontainers.cli.app;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl app rm}. */
final class AppRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl app rm APP [OPTIONS]",
            List.of("Works like pcctl stack rm. Data on the cluster volume is kept."),
            List.of("pcctl app rm podinfo", "pcctl app rm podinfo --yes"))
        .addPositional(CliOptions.positional(0, "1", "APP", "App name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.STOPPED, ApiEndpoints.REMOVE_STACK);
  }
}
