package org.personalcontainers.cli.network;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;

/** The {@code pcctl network} command group. */
public final class NetworkCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(new Subcommand<>("ls", "List networks", new NetworkListCommand()));
  }
}
