package org.personalcontainers.cli.app;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl app rollback}. */
final class AppRollbackCommand implements CliCommand {
  @Override
  public String name() {
    return "rollback";
  }

  @Override
  public String summary() {
    return "Roll back an app to its previous version";
  }

  @Override
  public CommandSpec spec() {
    return StackChangeFlow.helpPage(
            this,
            "pcctl app rollback APP [OPTIONS]",
            List.of("Works like pcctl stack rollback."),
            List.of("pcctl app rollback podinfo"))
        .addPositional(CliOptions.positional(0, "1", "APP", "App name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.RUNNING, ApiEndpoints.ROLLBACK_STACK);
  }
}
