package org.personalcontainers.cli.secret;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;

/** The {@code pcctl secret} command group. */
public final class SecretCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("set", "Create or update a secret", new SecretSetCommand()),
        new Subcommand<>("ls", "List secrets", new SecretListCommand()),
        new Subcommand<>(
            "rotate", "Change the value of an existing secret", new SecretRotateCommand()),
        new Subcommand<>("rm", "Remove a secret", new SecretRemoveCommand()));
  }
}
