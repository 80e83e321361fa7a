package org.personalcontainers.cli.volume;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.core.spec.VolumeName;
import picocli.CommandLine.ParseResult;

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
        new VolumeHealCommand(),
        new VolumeResolveCommand(),
        new VolumeReplicateCommand(),
        new VolumeRemoveCommand());
  }

  static VolumeName volumeName(ParseResult args) {
    try {
      return new VolumeName(args.matchedPositionalValue(0, ""));
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
  }

  static String files(int count) {
    return count == 1 ? "1 file" : count + " files";
  }
}
