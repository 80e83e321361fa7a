package org.personalcontainers.cli.operation;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.InvalidValueException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The {@code pcctl operation} command group. */
public final class OperationCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("ls", "List running and recent operations", new OperationListCommand()),
        new Subcommand<>("show", "Show an operation and its progress", new OperationShowCommand()),
        new Subcommand<>("cancel", "Cancel a running operation", new OperationCancelCommand()),
        new Subcommand<>(
            "retry", "Start a failed or canceled operation again", new OperationRetryCommand()));
  }

  static CommandSpec withIdArgument(CommandSpec spec) {
    return spec.addPositional(
        CliOptions.positional(0, "1", "ID", "Operation ID from pcctl operation ls"));
  }

  static OperationId id(ParseResult args) {
    try {
      return new OperationId(args.matchedPositionalValue(0, ""));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(
          e.problem() + "\nTo list operations, run: pcctl operation ls");
    }
  }
}
