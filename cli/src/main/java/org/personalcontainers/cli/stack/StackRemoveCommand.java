package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack rm}. */
final class StackRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl stack rm STACK [OPTIONS]",
            List.of("The stack's volumes and its data on the cluster volume are kept."),
            List.of("pcctl stack rm blog", "pcctl stack rm blog --yes"))
        .addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.STOPPED, ApiEndpoints.REMOVE_STACK);
  }
}
