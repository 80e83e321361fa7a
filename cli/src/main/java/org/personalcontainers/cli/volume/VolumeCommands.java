package org.personalcontainers.cli.volume;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;
import org.personalcontainers.core.spec.VolumeName;
import picocli.CommandLine.ParseResult;

/** The {@code pcctl volume} command group. */
public final class VolumeCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("ls", "List shared and named volumes", new VolumeListCommand()),
        new Subcommand<>(
            "status",
            "Show the health, capacity and bricks (data copies) of volumes",
            new VolumeStatusCommand()),
        new Subcommand<>(
            "heal", "Update the outdated copies of a volume's files", new VolumeHealCommand()),
        new Subcommand<>(
            "resolve", "List and resolve files in split-brain", new VolumeResolveCommand()),
        new Subcommand<>(
            "replicate", "Turn a local volume into a replicated one", new VolumeReplicateCommand()),
        new Subcommand<>(
            "move", "Move a volume to another node or kind of storage", new VolumeMoveCommand()),
        new Subcommand<>(
            "rm", "Permanently delete a volume that is no longer used", new VolumeRemoveCommand()));
  }

  static VolumeName volumeName(ParseResult args) {
    return CliOptions.parse(args.matchedPositionalValue(0, ""), VolumeName::new);
  }

  static String files(int count) {
    return count == 1 ? "1 file" : count + " files";
  }
}
