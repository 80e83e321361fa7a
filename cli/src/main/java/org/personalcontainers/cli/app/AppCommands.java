package org.personalcontainers.cli.app;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.exec.ExecCommand;
import org.personalcontainers.core.api.StackList;

/** The {@code pcctl app} command group. */
public final class AppCommands implements CommandGroup {
  /** Returns true if the stack was created with {@code pcctl app deploy}. */
  public static boolean isApp(StackList.Stack stack) {
    return AppListCommand.isApp(stack);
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
        new AppLogsCommand(),
        ExecCommand.forApps(),
        new AppUpdateCommand(),
        new AppRollbackCommand(),
        new AppRemoveCommand());
  }
}
