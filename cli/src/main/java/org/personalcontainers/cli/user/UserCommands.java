package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;

/** The {@code pcctl user} command group. */
public final class UserCommands implements CommandGroup {
  @Override
  public String name() {
    return "user";
  }

  @Override
  public String summary() {
    return "Manage users";
  }

  @Override
  public List<CliCommand> commands() {
    return List.of(
        new UserAddCommand(),
        new UserListCommand(),
        new UserEnrollCommand(),
        new UserUpdateCommand(),
        new UserPasswdCommand(),
        new UserRemoveCommand());
  }
}
