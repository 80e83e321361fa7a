package org.personalcontainers.cli.stack;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.cli.exec.ExecCommand;

/** The {@code pcctl stack} command group. */
public final class StackCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>(
            "catalogue",
            "List the catalogue, describe an entry, or add your own",
            new StackCatalogueCommand()),
        new Subcommand<>(
            "deploy", "Deploy or update a stack from a compose file", new StackDeployCommand()),
        new Subcommand<>(
            "diff", "Show what deploying a compose file would change", new StackDiffCommand()),
        new Subcommand<>("check", "Validate a compose file", new StackCheckCommand()),
        new Subcommand<>("ls", "List stacks", new StackListCommand()),
        new Subcommand<>(
            "ps", "List the services and tasks of a stack", new StackPsCommand(StackKind.STACK)),
        new Subcommand<>(
            "show",
            "Show the compose file, settings and URLs of a stack",
            new StackShowCommand(StackKind.STACK)),
        new Subcommand<>(
            "password", "Show the generated passwords of a stack", new StackPasswordCommand()),
        new Subcommand<>("owner", "List or change the owners of stacks", new StackOwnerCommand()),
        new Subcommand<>(
            "history", "List the revisions of a stack", new StackHistoryCommand(StackKind.STACK)),
        new Subcommand<>("logs", "Show the logs of a stack from all nodes", new StackLogsCommand()),
        new Subcommand<>(
            "exec",
            "Run a command in a container of a stack, on any node",
            ExecCommand.forStacks()),
        new Subcommand<>(
            "jobs", "List the scheduled jobs of a stack and their runs", new StackJobCommands.Ls()),
        new Subcommand<>("run", "Start a scheduled job now", new StackJobCommands.Start()),
        new Subcommand<>("update", "Deploy the newest images of a stack", new StackUpdateCommand()),
        new Subcommand<>(
            "scale",
            "Set the number of replicas of services",
            new StackScaleCommand(StackKind.STACK)),
        new Subcommand<>(
            "restart",
            "Restart the containers of a stack",
            new StackRestartCommand(StackKind.STACK)),
        new Subcommand<>("start", "Start a stopped stack", new StackStartCommand(StackKind.STACK)),
        new Subcommand<>(
            "stop",
            "Stop a stack and keep its configuration",
            new StackStopCommand(StackKind.STACK)),
        new Subcommand<>(
            "rollback",
            "Roll back a stack to an earlier revision",
            new StackRollbackCommand(StackKind.STACK)),
        new Subcommand<>(
            "rm", "Remove a stack and its stored configuration", new StackRemoveCommand()));
  }
}
