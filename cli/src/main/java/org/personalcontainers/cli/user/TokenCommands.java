package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;

/** The {@code pcctl token} command group. */
public final class TokenCommands implements CommandGroup {
  @Override
  public String name() {
    return "token";
  }

  @Override
  public String summary() {
    return "Manage API tokens";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(new TokenCreateCommand(), new TokenListCommand(), new TokenRemoveCommand());
  }
}
