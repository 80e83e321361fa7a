package org.personalcontainers.core.spec.tree;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Formats strings as YAML scalars. A string is quoted unless every YAML parser reads it as a
 * string.
 */
public final class YamlScalars {
  private static final Pattern WORD = Pattern.compile("/?[A-Za-z][A-Za-z0-9._/@+-]*");
  private static final Pattern URL = Pattern.compile("https://[A-Za-z0-9._/:?&=%~+-]*[A-Za-z0-9/]");
  private static final Pattern DOTTED_QUAD =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}(/[0-9]{1,2})?");

  /** Words that some parsers read as a boolean, a number or null. */
  private static final Set<String> RESERVED_WORDS =
      Set.of("true", "false", "yes", "no", "on", "off", "y", "n", "null", "nan", "inf");

  private YamlScalars() {}

  public static String format(String text) {
    boolean plain =
        (WORD.matcher(text).matches() && !RESERVED_WORDS.contains(text.toLowerCase(Locale.ROOT)))
            || DOTTED_QUAD.matcher(text).matches()
            || URL.matcher(text).matches();
    return plain ? text : quoted(text);
  }

  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints().forEach(codePoint -> append(quoted, codePoint));
    return quoted.append('"').toString();
  }

  private static void append(StringBuilder quoted, int codePoint) {
    switch (codePoint) {
      case '"' -> quoted.append("\\\"");
      case '\\' -> quoted.append("\\\\");
      case '\n' -> quoted.append("\\n");
      case '\t' -> quoted.append("\\t");
      default -> quoted.append(escaped(codePoint));
    }
  }

  /** Escapes invisible characters. */
  private static String escaped(int codePoint) {
    if (!SanitizedSource.isInvisible(codePoint)) {
      return Character.toString(codePoint);
    }
    return codePoint > 0xffff ? "\\U%08x".formatted(codePoint) : "\\u%04x".formatted(codePoint);
  }
}
