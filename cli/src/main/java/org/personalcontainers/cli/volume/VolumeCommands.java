package org.personalcontainers.cli.volume;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;

/** The {@code pcctl volume} command group. */
public final class VolumeCommands implements CommandGroup {
  @Override
  public String name() {
    return "volume";
  }

  @Override
  public String summary() {
    return "Manage volumes";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(
        new VolumeListCommand(),
        new VolumeStatusCommand(),
        new VolumeReplicateCommand(),
        new VolumeRemoveCommand());
  }
}
