package org.personalcontainers.cli.app;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.exec.ExecCommand;
import org.personalcontainers.cli.stack.StackHistoryCommand;
import org.personalcontainers.cli.stack.StackKind;
import org.personalcontainers.cli.stack.StackPsCommand;
import org.personalcontainers.cli.stack.StackRestartCommand;
import org.personalcontainers.cli.stack.StackRollbackCommand;
import org.personalcontainers.cli.stack.StackScaleCommand;
import org.personalcontainers.cli.stack.StackShowCommand;
import org.personalcontainers.cli.stack.StackStartCommand;
import org.personalcontainers.cli.stack.StackStopCommand;
import org.personalcontainers.cli.stack.StackTables;
import org.personalcontainers.core.api.StackList;

/** The {@code pcctl app} command group. */
public final class AppCommands implements CommandGroup {
  /** Returns true if the stack was created with {@code pcctl app deploy}. */
  public static boolean isApp(StackList.Stack stack) {
    return StackTables.isApp(stack);
  }

  @Override
  public String name() {
    return "app";
  }

  @Override
  public String summary() {
    return "Manage single-image apps";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(
        new AppDeployCommand(),
        new AppListCommand(),
        new StackPsCommand(StackKind.APP),
        new StackShowCommand(StackKind.APP),
        new StackHistoryCommand(StackKind.APP),
        new AppLogsCommand(),
        ExecCommand.forApps(),
        new AppUpdateCommand(),
        new StackScaleCommand(StackKind.APP),
        new StackRestartCommand(StackKind.APP),
        new StackStartCommand(StackKind.APP),
        new StackStopCommand(StackKind.APP),
        new StackRollbackCommand(StackKind.APP),
        new AppRemoveCommand());
  }
}
