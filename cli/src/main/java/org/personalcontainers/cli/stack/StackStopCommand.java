package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack stop}. */
final class StackStopCommand implements CliCommand {
  @Override
  public String name() {
    return "stop";
  }

  @Override
  public String summary() {
    return "Stop a stack and keep its configuration";
  }

  @Override
  public CommandSpec spec() {
    return StackChangeFlow.helpPage(
            this,
            "pcctl stack stop STACK [OPTIONS]",
            List.of(
                "The stack's volumes are kept.",
                "It stays stopped until you run pcctl stack start or deploy it again."),
            List.of("pcctl stack stop blog", "pcctl stack stop blog --no-wait"))
        .addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.STOPPED, ApiEndpoints.STOP_STACK);
  }
}
