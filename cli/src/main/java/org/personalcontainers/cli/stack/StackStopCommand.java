package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack stop} and {@code pcctl app stop}. */
public record StackStopCommand(StackKind kind) implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            kind.synopsis("stop", "[OPTIONS]"),
            List.of(
                "Its volumes are kept.",
                "It stays stopped until you run pcctl "
                    + kind.group()
                    + " start or deploy it again."),
            kind.examples("stop", "", "--no-wait"))
        .addPositional(kind.argument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.STOPPED, ApiEndpoints.STOP_STACK);
  }
}
