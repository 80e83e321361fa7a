package org.personalcontainers.cli.command;

import java.util.List;

/**
 * Adds the {@code error:}, {@code warning:} and {@code hint:} prefixes to messages.
 *
 * <p>The first line of a message states the problem. Each further line is a hint, unless it is
 * indented: indented lines are details, such as a diff, and are printed unchanged.
 */
public final class CliMessageFormatter {
  private CliMessageFormatter() {}

  public static String error(String message) {
    return format("error: ", message);
  }

  public static String warning(String message) {
    return format("warning: ", message);
  }

  /** Like an error, a hint starts in lower case and has no final period. */
  static String hint(String text) {
    return "  hint: " + uncapitalize(text).replaceFirst("(?<=\\w)\\.$", "") + "\n";
  }

  private static String format(String prefix, String message) {
    List<String> lines = message.lines().toList();
    StringBuilder text = new StringBuilder(prefix);
    text.append(lines.isEmpty() ? "" : lines.getFirst()).append('\n');
    lines.stream()
        .skip(1)
        .filter(line -> !line.isEmpty())
        .forEach(line -> text.append(line.startsWith(" ") ? line + "\n" : hint(line)));
    return text.toString();
  }

  /** Leaves a first word such as HTTPS unchanged. */
  private static String uncapitalize(String text) {
    boolean isWord = text.length() > 1 && Character.isLowerCase(text.charAt(1));
    return isWord ? Character.toLowerCase(text.charAt(0)) + text.substring(1) : text;
  }
}
