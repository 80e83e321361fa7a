package org.personalcontainers.core.compose.interpolation;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Parses NAME=value lines like docker compose. Unquoted and double-quoted values are interpolated,
 * single-quoted values are literal, and quoted values can span lines.
 */
final class EnvLineParser {
  private static final Pattern EXPORT = Pattern.compile("export\\s+");
  private static final Pattern COMMENT = Pattern.compile("\\s#");

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[abfnrtv$\"\\\\]|0[0-7]{0,3})");

  private final List<String> lines;
  private final ParseContext context;
  private final VariableValues overrides;
  private final SortedMap<VariableName, VariableValue> values = new TreeMap<>();
  private final Interpolator interpolator;
  private int lineNumber;

  /**
   * Creates a parser for one file.
   *
   * @param overrides values that override those of this file and that a bare name inherits
   */
  EnvLineParser(List<String> lines, VariableValues overrides, ParseContext context) {
    this.lines = lines;
    this.context = context;
    this.overrides = overrides;
    this.interpolator = new Interpolator(this::find, new DollarSignLocator(lines), context);
  }

  private Optional<VariableValue> find(VariableName name) {
    return overrides.find(name).or(() -> Optional.ofNullable(values.get(name)));
  }

  VariableValues parse() {
    for (lineNumber = 1; lineNumber <= lines.size(); lineNumber++) {
      String line = lines.get(lineNumber - 1);
      String text = line.strip();
      if (!text.isEmpty() && !text.startsWith("#")) {
        parseLine(line);
      }
    }
    interpolator.reportMissing(overrides.byName().keySet());
    return new VariableValues(values);
  }

  private void parseLine(String line) {
    int from = skipWhitespace(line, 0);
    Matcher export = EXPORT.matcher(line).region(from, line.length());
    int start = export.lookingAt() ? export.end() : from;
    int delimiter = delimiter(line, start);
    String key = line.substring(start, delimiter).strip();
    SourcePosition position = new SourcePosition(lineNumber, column(line, start));
    if (delimiter == line.length()) {
      inherit(key, position);
    } else {
      assign(key, position, line, delimiter + 1);
    }
  }

  private static int delimiter(String line, int from) {
    int offset = from;
    while (offset < line.length() && line.charAt(offset) != '=' && line.charAt(offset) != ':') {
      offset++;
    }
    return offset;
  }

  private static int skipWhitespace(String line, int from) {
    int offset = from;
    while (offset < line.length() && Character.isWhitespace(line.charAt(offset))) {
      offset++;
    }
    return offset;
  }

  private static int column(String line, int offset) {
    return line.codePointCount(0, offset) + 1;
  }

  /** A bare name inherits its value from the overrides. */
  private void inherit(String text, SourcePosition position) {
    name(stripComment(text), position)
        .ifPresent(name -> overrides.find(name).ifPresent(v -> values.put(name, v)));
  }

  private Optional<VariableName> name(String key, SourcePosition position) {
    try {
      return Optional.of(new VariableName(key));
    } catch (InvalidValueException invalid) {
      boolean hasSpaces = key.contains(" ");
      context.add(
          KeyPath.ROOT,
          position,
          hasSpaces ? "missing = after the variable name" : invalid.problem(),
          hasSpaces ? "use NAME=value, or start a comment with #" : invalid.remedy());
      return Optional.empty();
    }
  }

  private void assign(String key, SourcePosition position, String line, int valueStart) {
    Optional<VariableName> name = name(key, position);
    int offset = skipWhitespace(line, valueStart);
    SourcePosition start = new SourcePosition(lineNumber, column(line, offset));
    KeyPath path = name.map(found -> KeyPath.ROOT.key(found.value())).orElse(KeyPath.ROOT);
    char first = offset < line.length() ? line.charAt(offset) : ' ';
    Optional<VariableValue> value =
        switch (first) {
          case '\'' -> parseQuoted(path, start, offset, '\'').map(VariableValue.Plain::new);
          case '"' ->
              parseQuoted(path, start, offset, '"')
                  .map(EnvLineParser::expandEscapes)
                  .flatMap(text -> interpolator.interpolate(path, start, text));
          default ->
              interpolator.interpolate(path, start, stripComment(line.substring(valueStart)));
        };
    name.ifPresent(found -> value.ifPresent(v -> values.put(found, maskIfSecret(found, v))));
  }

  private static VariableValue maskIfSecret(VariableName name, VariableValue value) {
    return name.isLikelySecret() ? new VariableValue.Secret(value.reveal()) : value;
  }

  private static String stripComment(String text) {
    Matcher comment = COMMENT.matcher(text);
    return (comment.find() ? text.substring(0, comment.start()) : text).strip();
  }

  /**
   * Returns the text between the quotes without expanding escapes, and advances {@link #lineNumber}
   * to its last line.
   */
  private Optional<String> parseQuoted(
      KeyPath path, SourcePosition start, int opening, char quote) {
    StringBuilder text = new StringBuilder();
    int offset = opening + 1;
    for (int last = lineNumber; last <= lines.size(); last++) {
      String line = lines.get(last - 1);
      while (offset < line.length() && line.charAt(offset) != quote) {
        offset = appendCharacter(line, offset, quote, text);
      }
      if (offset < line.length()) {
        lineNumber = last;
        rejectTrailingText(path, line, offset + 1);
        return Optional.of(text.toString());
      }
      text.append('\n');
      offset = 0;
    }
    lineNumber = lines.size();
    context.add(path, start, "unterminated quoted value", "add the closing quote");
    return Optional.empty();
  }

  private static int appendCharacter(String line, int offset, char quote, StringBuilder text) {
    boolean escape = line.charAt(offset) == '\\' && offset + 1 < line.length();
    if (!escape) {
      text.append(line.charAt(offset));
      return offset + 1;
    }
    char next = line.charAt(offset + 1);
    text.append(next == quote ? "" : "\\").append(next);
    return offset + 2;
  }

  private void rejectTrailingText(KeyPath path, String line, int from) {
    String rest = line.substring(from).strip();
    if (!rest.isEmpty() && !rest.startsWith("#")) {
      context.add(
          path,
          new SourcePosition(lineNumber, column(line, skipWhitespace(line, from))),
          "unexpected text after the closing quote",
          "put the whole value in one pair of quotes, and start a comment with #");
    }
  }

  /** Expands the escape sequences in a double-quoted value. Any other backslash is literal. */
  private static String expandEscapes(String text) {
    return ESCAPE.matcher(text).replaceAll(EnvLineParser::replacement);
  }

  private static String replacement(MatchResult found) {
    String escape = found.group();
    char character = escape.charAt(1);
    // An escaped dollar sign must stay literal during interpolation.
    String replacement =
        switch (character) {
          case 'a' -> "\u0007";
          case 'b' -> "\b";
          case 'f' -> "\f";
          case 'n' -> "\n";
          case 'r' -> "\r";
          case 't' -> "\t";
          case 'v' -> "\u000b";
          case '$' -> "$$";
          case '0' -> octal(escape.substring(2));
          default -> String.valueOf(character);
        };
    return Matcher.quoteReplacement(replacement);
  }

  private static String octal(String digits) {
    return digits.isEmpty() ? "\0" : Character.toString(Integer.parseInt(digits, 8));
  }
}
