package org.personalcontainers.cli.declaration;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A group of commands for one kind of resource, such as {@code pcctl node}. */
public final class CommandGroup implements CommandTreeEntry {
  private final List<Subcommand<CliCommand>> commands = new ArrayList<>();

  public CommandGroup add(String name, String summary, Supplier<CliCommand> factory) {
    commands.add(new Subcommand<>(name, summary, factory));
    return this;
  }

  public List<Subcommand<CliCommand>> commands() {
    return List.copyOf(commands);
  }
}
