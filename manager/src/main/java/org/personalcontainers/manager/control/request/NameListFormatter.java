package org.personalcontainers.manager.control.request;

import java.util.Collection;
import java.util.stream.Collectors;

/** Formats names for messages. */
public final class NameListFormatter {
  private NameListFormatter() {}

  /** Returns the names separated by commas, or "none". */
  public static String format(Collection<?> names) {
    return names.isEmpty()
        ? "none"
        : names.stream().map(Object::toString).collect(Collectors.joining(", "));
  }
}
