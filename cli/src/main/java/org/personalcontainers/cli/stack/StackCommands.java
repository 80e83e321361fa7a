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
        new StackPsCommand(StackKind.STACK),
        new StackShowCommand(StackKind.STACK),
        new StackPasswordCommand(),
        new StackOwnerCommand(),
        new StackHistoryCommand(StackKind.STACK),
        new StackLogsCommand(),
        ExecCommand.forStacks(),
        new StackUpdateCommand(),
        new StackScaleCommand(StackKind.STACK),
        new StackRestartCommand(StackKind.STACK),
        new StackStartCommand(StackKind.STACK),
        new StackStopCommand(StackKind.STACK),
        new StackRollbackCommand(StackKind.STACK),
        new StackRemoveCommand());
  }
}
