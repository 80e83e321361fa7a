package org.personalcontainers.core.compose.interpolation;

import java.util.List;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.DecodedText;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;

/** Parses env files such as .env. The methods do no I/O and never block or throw. */
public final class EnvFileParser {
  private EnvFileParser() {}

  /**
   * Parses decoded text.
   *
   * @param file the file name for error messages
   * @param overrides values that override those of this file
   */
  public static EnvParseResult parse(String file, String text, VariableValues overrides) {
    if (text.lines().map(String::strip).allMatch(EnvFileParser::isBlankOrComment)) {
      return new EnvParseResult.Parsed(VariableValues.NONE);
    }
    ParseContext context = new ParseContext(EnvFileErrorHints.ENV, file, text);
    VariableValues values =
        switch (SanitizedSource.of(text, context)) {
          case SanitizedSource.Invalid() -> VariableValues.NONE;
          case SanitizedSource.Lines(var lines) ->
              new EnvLineParser(lines, overrides, context).parse();
        };
    return context.isEmpty()
        ? new EnvParseResult.Parsed(values)
        : new EnvParseResult.Invalid(context.problems());
  }

  private static boolean isBlankOrComment(String line) {
    return line.isEmpty() || line.startsWith("#");
  }

  /** Parses the bytes of a file, which must be UTF-8. */
  public static EnvParseResult parse(String file, byte[] bytes, VariableValues overrides) {
    return switch (DecodedText.of(bytes)) {
      case DecodedText.Text(String text) -> parse(file, text, overrides);
      case DecodedText.InvalidEncoding undecodable ->
          new EnvParseResult.Invalid(List.of(undecodable.problem(file)));
    };
  }
}
