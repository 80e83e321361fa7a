package org.personalcontainers.core.compose;

import org.personalcontainers.core.value.InvalidValueException;

/**
 * An import from a Compose host that has not finished. Its stack has never run, and cannot start.
 *
 * @param source the host's name and the project's directory
 * @param attempt identifies one run of the client; only the latest one can copy data or finish
 */
public record PendingImport(String source, String attempt) {
  public PendingImport {
    if (!source.matches("\\P{Cc}{1,500}") || !attempt.matches("[A-Za-z0-9-]{1,64}")) {
      throw new InvalidValueException(
          "invalid source or attempt",
          "use a line of text for the source, and a UUID for the attempt");
    }
  }
}
