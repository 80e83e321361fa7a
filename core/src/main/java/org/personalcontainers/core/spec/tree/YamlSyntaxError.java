package org.personalcontainers.core.spec.tree;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** Translates a YAML scanner error into a message and a remedy for users. */
record YamlSyntaxError(SourcePosition position, String message, String remedy) {
  private static final String TOKEN = "that cannot start any token";

  /** Longer lines are not searched for a likely correction. */
  private static final int MAX_LINE_LENGTH = 300;

  /** Matches a key whose unquoted value contains a colon. */
  private static final Pattern TWO_COLONS =
      Pattern.compile("[\\s-]*([^\\s:\"'{\\[]+): ([^\"'{\\[]{0,80}: .{0,80})");

  private static final Pattern UNEXPECTED =
      Pattern.compile("expected the node content, but found '<?(.{1,40}?)>?'");

  private static final Pattern TWO_WORDS =
      Pattern.compile("\\s*([\\w-]{1,60})\\s+([\\w./-]{1,60})\\s*");

  static YamlSyntaxError of(MarkedYAMLException error, List<String> lines) {
    SourcePosition position =
        error.getProblemMark() == null
            ? SourcePosition.START
            : SourcePosition.of(error.getProblemMark());
    String problem = String.valueOf(error.getProblem());
    String context = String.valueOf(error.getContext());
    if (problem.startsWith("found character '\\t(TAB)'")) {
      return new YamlSyntaxError(position, "tabs are not allowed here", "indent with spaces");
    }
    if (problem.contains(TOKEN)) {
      String character = problem.substring("found character '".length(), problem.indexOf("' that"));
      return new YamlSyntaxError(
          position, "an unquoted value cannot start with " + character, "quote the value");
    }
    if (context.contains("quoted scalar")) {
      return quotes(problem, position, positionOr(error.getContextMark(), position));
    }
    if (context.contains("flow mapping") || context.contains("flow sequence")) {
      return brackets(context, position, positionOr(error.getContextMark(), position));
    }
    return structure(problem, position, lines);
  }

  /** Creates an error that occurred somewhere after the given position. */
  static YamlSyntaxError after(SourcePosition position, YAMLException error) {
    return new YamlSyntaxError(
        position,
        "invalid YAML after this position: " + quoted(String.valueOf(error.getMessage())),
        "close all brackets and quotes, and quote values that contain special characters");
  }

  static YamlSyntaxError invalidEscape(SourcePosition position) {
    return new YamlSyntaxError(
        position, "invalid escape sequence", "double the backslash, or use single quotes");
  }

  private static YamlSyntaxError quotes(
      String problem, SourcePosition position, SourcePosition start) {
    return problem.contains("escape")
        ? invalidEscape(position)
        : new YamlSyntaxError(start, "unterminated quoted string", "add the closing quote");
  }

  private static YamlSyntaxError brackets(
      String context, SourcePosition position, SourcePosition start) {
    boolean mapping = context.contains("mapping");
    return new YamlSyntaxError(
        position,
        "the " + (mapping ? "{" : "[") + " on line " + start.line() + " is not closed",
        "add a comma, or close it with " + (mapping ? "}" : "]"));
  }

  private static YamlSyntaxError structure(
      String problem, SourcePosition position, List<String> lines) {
    if (problem.startsWith("mapping values are not allowed")) {
      return colon(position, lines);
    }
    if (problem.startsWith("could not find expected ':'")) {
      return withoutColon(position.line(), lines);
    }
    if (problem.startsWith("sequence entries are not allowed")) {
      return new YamlSyntaxError(
          position,
          "a list item is not allowed here",
          "put it on its own line, or write the list in brackets");
    }
    if (problem.contains("but found '}'") || problem.contains("but found ']'")) {
      String bracket = problem.contains("'}'") ? "}" : "]";
      return new YamlSyntaxError(position, "unmatched " + bracket, "remove it");
    }
    Matcher unexpected = UNEXPECTED.matcher(problem);
    return unexpected.matches()
        ? new YamlSyntaxError(
            position,
            "expected a value, found " + unexpected.group(1),
            "add the value, or close the open bracket")
        : block(problem, position, lines);
  }

  private static YamlSyntaxError colon(SourcePosition position, List<String> lines) {
    Matcher twoColons = TWO_COLONS.matcher(line(position.line(), lines));
    if (twoColons.matches()) {
      String text = twoColons.group(2).strip();
      return new YamlSyntaxError(
          position,
          "an unquoted value cannot contain a colon followed by a space",
          "use " + twoColons.group(1) + ": " + quoted(text));
    }
    boolean before = position.line() > 1 && !line(position.line() - 1, lines).contains(":");
    return before
        ? withoutColon(position.line() - 1, lines)
        : new YamlSyntaxError(
            position,
            "a key is not allowed here, because the previous line already has a value",
            "indent all keys of a mapping equally");
  }

  private static YamlSyntaxError withoutColon(int number, List<String> lines) {
    Matcher matcher = TWO_WORDS.matcher(line(number, lines));
    String remedy =
        matcher.matches()
            ? matcher.group(1) + ": " + matcher.group(2)
            : "key: value, or key: followed by an indented block";
    return new YamlSyntaxError(new SourcePosition(number, 1), "missing colon", "use " + remedy);
  }

  private static YamlSyntaxError block(
      String problem, SourcePosition position, List<String> lines) {
    if (problem.contains("<block end>") && line(position.line(), lines).startsWith(" ")) {
      return new YamlSyntaxError(
          position,
          "unexpected content or indentation",
          "indent all keys of a mapping equally, and use only one pair of quotes per value");
    }
    return new YamlSyntaxError(
        position,
        "invalid YAML: " + quoted(problem),
        "use key: value, and quote values that contain special characters");
  }

  private static SourcePosition positionOr(Mark mark, SourcePosition fallback) {
    return mark == null ? fallback : SourcePosition.of(mark);
  }

  private static String line(int number, List<String> lines) {
    String line = number >= 1 && number <= lines.size() ? lines.get(number - 1) : "";
    return line.length() > MAX_LINE_LENGTH ? "" : line;
  }
}
