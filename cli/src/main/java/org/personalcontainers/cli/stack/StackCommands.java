package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.exec.ExecCommand;

/** The {@code pcctl stack} command group. */
public final class StackCommands implements CommandGroup {
  @Override
  public String name() {
    return "stack";
  }

  @Override
  public String summary() {
    return "Manage stacks";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(
        new StackCatalogueCommand(),
        new StackDeployCommand(),
        new StackDiffCommand(),
        new StackCheckCommand(),
        new StackListCommand(),
        new StackPsCommand(),
        new StackLogsCommand(),
        ExecCommand.forStacks(),
        new StackStartCommand(),
        new StackStopCommand(),
        new StackRollbackCommand(),
        new StackRemoveCommand());
  }
}
