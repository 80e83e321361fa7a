package org.personalcontainers.cli.command;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** A command that can be run. Each command has its own class. */
public non-sealed interface CliCommand extends CommandTreeEntry {
  /**
   * Returns the options and the help page, without the summary. The spec is built programmatically
   * and on demand, because reading annotations would take longer than the rest of startup.
   */
  CommandSpec spec();

  /**
   * Runs the command. Invalid input and failures are thrown as a {@link CliException}, which
   * carries the exit code.
   */
  ExitCode run(ParseResult args, CliConsole console);
}
