package org.personalcontainers.cli.node;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.install.NodeInstallCommand;

/** The {@code pcctl node} command group. */
public final class NodeCommands implements CommandGroup {
  @Override
  public String name() {
    return "node";
  }

  @Override
  public String summary() {
    return "Manage nodes";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(
        new NodeListCommand(),
        new NodeShowCommand(),
        new NodeInstallCommand(),
        new NodeAdmitCommand(),
        new NodeReplaceCommand(),
        new NodeLabelCommand(),
        new NodeDrainCommand(),
        new NodeActivateCommand(),
        new NodeSafeCommand(),
        new NodeRemoveCommand());
  }
}
