package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.cli.install.NodeInstallCommand;
import org.personalcontainers.cli.operation.MaintenanceCommand;

/** The {@code pcctl node} command group. */
public final class NodeCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("ls", "List nodes and pending join requests", new NodeListCommand()),
        new Subcommand<>("show", "Show details of a node", new NodeShowCommand()),
        new Subcommand<>(
            "install",
            "Install nodes over SSH, or print cloud-init user-data",
            new NodeInstallCommand()),
        new Subcommand<>(
            "admit", "Admit a pending node whose join key has expired", new NodeAdmitCommand()),
        new Subcommand<>(
            "replace",
            "Replace a node with a new machine or with another node",
            new NodeReplaceCommand()),
        new Subcommand<>("label", "Add or remove node labels", new NodeLabelCommand()),
        new Subcommand<>("drain", "Move all tasks off a node", new NodeDrainCommand()),
        new Subcommand<>(
            "activate", "Allow tasks to run on a node again", new NodeActivateCommand()),
        new Subcommand<>("reboot", "Drain and reboot a node", MaintenanceCommand.REBOOT_NODE),
        new Subcommand<>(
            "safe", "Check whether a node can be powered off now", new NodeSafeCommand()),
        new Subcommand<>("rm", "Remove a node from the cluster", new NodeRemoveCommand()));
  }
}
