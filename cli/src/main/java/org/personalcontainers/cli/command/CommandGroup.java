package org.personalcontainers.cli.command;

import java.util.List;

/** A group of commands for one kind of resource, such as {@code pcctl node}. */
public non-sealed interface CommandGroup extends CommandTreeEntry {
  /** Creates the commands on demand, so that startup loads only the selected group. */
  List<Subcommand<CliCommand>> commands();
}
