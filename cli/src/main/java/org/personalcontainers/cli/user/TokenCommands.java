package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;

/** The {@code pcctl token} command group. */
public final class TokenCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("create", "Create an API token", new TokenCreateCommand()),
        new Subcommand<>("ls", "List API tokens", new TokenListCommand()),
        new Subcommand<>("rm", "Remove an API token", new TokenRemoveCommand()));
  }
}
