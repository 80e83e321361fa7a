package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack start} and {@code pcctl app start}. */
public record StackStartCommand(StackKind kind) implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            kind.synopsis("start", "[OPTIONS]"),
            List.of("Starts the last deployed version. One-time jobs run again."),
            kind.examples("start", "", "--no-wait"))
        .addPositional(kind.argument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.RUNNING, ApiEndpoints.START_STACK);
  }
}
