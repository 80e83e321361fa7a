package org.personalcontainers.cli.command;

/**
 * A command or a command group, as its parent lists it.
 *
 * @param summary the one-line description in the help
 */
public record Subcommand<T extends CommandTreeEntry>(String name, String summary, T target) {}
