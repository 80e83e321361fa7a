package org.personalcontainers.cli.context;

import java.util.List;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CommandGroup;
import org.personalcontainers.cli.command.Subcommand;

/** The {@code pcctl context} command group. */
public final class ContextCommands implements CommandGroup {
  @Override
  public List<Subcommand<CliCommand>> commands() {
    return List.of(
        new Subcommand<>("add", "Add a context using an enrollment code", new ContextAddCommand()),
        new Subcommand<>("ls", "List contexts", new ContextListCommand()),
        new Subcommand<>("use", "Set the current context", new ContextUseCommand()),
        new Subcommand<>("rm", "Remove a context and its credentials", new ContextRemoveCommand()));
  }
}
