package org.personalcontainers.cli.declaration;

import java.util.function.Supplier;

/**
 * A command or a command group, as its parent lists it.
 *
 * @param summary the one-line description in the help
 * @param factory called on demand, so that startup builds only the selected command
 */
public record Subcommand<T extends CommandTreeEntry>(
    String name, String summary, Supplier<T> factory) {
  public T target() {
    return factory.get();
  }
}
