package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiEndpoints;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack rollback}. */
final class StackRollbackCommand implements CliCommand {
  @Override
  public String name() {
    return "rollback";
  }

  @Override
  public String summary() {
    return "Roll back a stack to its previous version";
  }

  @Override
  public CommandSpec spec() {
    return StackChangeFlow.helpPage(
            this,
            "pcctl stack rollback STACK [OPTIONS]",
            List.of(
                "Also restores that version's configs and secrets. Up to five versions of each"
                    + " stack are kept."),
            List.of("pcctl stack rollback blog", "pcctl stack rollback blog --dry-run"))
        .addPositional(CliOptions.positional(0, "1", "STACK", "Stack name"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.RUNNING, ApiEndpoints.ROLLBACK_STACK);
  }
}
