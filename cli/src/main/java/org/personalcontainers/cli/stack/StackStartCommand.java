package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack start}. */
final class StackStartCommand implements CliCommand {
  @Override
  public String name() {
    return "start";
  }

  @Override
  public String summary() {
    return "Start a stopped stack";
  }

  @Override
  public CommandSpec spec() {
    return StackChangeFlow.helpPage(
            this,
            "pcctl stack start STACK [OPTIONS]",
            List.of("Starts the last deployed version. The stack's one-time jobs run again."),
            List.of("pcctl stack start blog", "pcctl stack start blog --no-wait"))
        .addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.RUNNING, ApiEndpoints.START_STACK);
  }
}
