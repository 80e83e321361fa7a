package org.personalcontainers.cli.user;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;

/** The {@code pcctl user} command group. */
public final class UserCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("add", "Add a user and print an enrollment code", new UserAddCommand()),
        new Subcommand<>("ls", "List users", new UserListCommand()),
        new Subcommand<>(
            "enroll", "Print a new enrollment code for a user", new UserEnrollCommand()),
        new Subcommand<>("update", "Change the role of a user", new UserUpdateCommand()),
        new Subcommand<>("passwd", "Set the password of a user", new UserPasswdCommand()),
        new Subcommand<>("totp", "Turn one-time codes on or off for a user", new UserTotpCommand()),
        new Subcommand<>("rm", "Remove a user", new UserRemoveCommand()));
  }
}
