package org.personalcontainers.cli.declaration;

/** An entry in the command tree: a command group or a command. */
public sealed interface CommandTreeEntry permits CommandGroup, CliCommand {}
