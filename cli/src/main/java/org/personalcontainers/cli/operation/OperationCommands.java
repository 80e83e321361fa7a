package org.personalcontainers.cli.operation;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.InvalidValueException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The {@code pcctl operation} command group. */
public final class OperationCommands implements CommandGroup {
  @Override
  public String name() {
    return "operation";
  }

  @Override
  public String summary() {
    return "Manage long-running operations";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(
        new OperationListCommand(),
        new OperationShowCommand(),
        new OperationCancelCommand(),
        new OperationRetryCommand());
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
