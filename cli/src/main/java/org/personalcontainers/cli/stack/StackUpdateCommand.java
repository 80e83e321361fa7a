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

/** {@code pcctl stack update}. */
final class StackUpdateCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            StackKind.STACK.synopsis("update", "[OPTIONS]"),
            List.of(
                "Deploys the newest image that each service's update policy accepts, by default"
                    + " the newest digest of its tag."),
            StackKind.STACK.examples("update", "", "--dry-run"))
        .addOption(CliOptions.noBackup())
        .addPositional(StackKind.STACK.argument());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    return StackChangeFlow.runNamed(
        args, console, StackChangeFlow.Goal.RUNNING, ApiEndpoints.UPDATE_STACK_IMAGES);
  }
}
