package org.personalcontainers.cli.app;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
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
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>(
            "deploy", "Deploy an image and serve it on a domain", new AppDeployCommand()),
        new Subcommand<>("ls", "List apps", new AppListCommand()),
        new Subcommand<>(
            "ps", "List the services and tasks of an app", new StackPsCommand(StackKind.APP)),
        new Subcommand<>(
            "show",
            "Show the compose file, settings and URLs of an app",
            new StackShowCommand(StackKind.APP)),
        new Subcommand<>(
            "history", "List the revisions of an app", new StackHistoryCommand(StackKind.APP)),
        new Subcommand<>("logs", "Show the logs of an app from all nodes", new AppLogsCommand()),
        new Subcommand<>(
            "exec", "Run a command in a container of an app, on any node", ExecCommand.forApps()),
        new Subcommand<>(
            "update", "Change the image or settings of an app", new AppUpdateCommand()),
        new Subcommand<>(
            "scale",
            "Set the number of containers of an app",
            new StackScaleCommand(StackKind.APP)),
        new Subcommand<>(
            "restart", "Restart the containers of an app", new StackRestartCommand(StackKind.APP)),
        new Subcommand<>("start", "Start a stopped app", new StackStartCommand(StackKind.APP)),
        new Subcommand<>(
            "stop", "Stop an app and keep its configuration", new StackStopCommand(StackKind.APP)),
        new Subcommand<>(
            "rollback",
            "Roll back an app to an earlier revision",
            new StackRollbackCommand(StackKind.APP)),
        new Subcommand<>("rm", "Remove an app", new AppRemoveCommand()));
  }
}
