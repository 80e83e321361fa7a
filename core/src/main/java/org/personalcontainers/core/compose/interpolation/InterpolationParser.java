package org.personalcontainers.core.compose.interpolation;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.compose.interpolation.InterpolationTemplate.Absence;
import org.personalcontainers.core.compose.interpolation.InterpolationTemplate.Operator;
import org.personalcontainers.core.compose.interpolation.InterpolationTemplate.Part;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Parses the interpolation syntax of docker compose: <code>$NAME</code>, <code>${NAME}</code>,
 * <code>${NAME:-default}</code> and similar forms, and {@code $$}.
 */
final class InterpolationParser {
  private static final int MAX_DEPTH = 8;
  private static final String ESCAPE = "$$ for a literal dollar sign";

  private final String text;
  private int position;
  private int dollars;
  private int depth;

  private InterpolationParser(String text) {
    this.text = text;
  }

  static InterpolationTemplate parse(String text) {
    return new InterpolationParser(text).parts();
  }

  /** Parses up to the end of the text or, inside braces, up to the closing brace. */
  private InterpolationTemplate parts() {
    List<Part> parts = new ArrayList<>();
    StringBuilder literal = new StringBuilder();
    while (position < text.length() && !(depth > 0 && text.charAt(position) == '}')) {
      if (text.charAt(position) != '$') {
        literal.append(text.charAt(position++));
      } else if (startsVariable()) {
        parts.add(new InterpolationTemplate.Text(literal.toString()));
        literal.setLength(0);
        parts.add(variable());
      } else {
        literal.append('$');
        skipDollar();
      }
    }
    parts.add(new InterpolationTemplate.Text(literal.toString()));
    return new InterpolationTemplate(parts);
  }

  private boolean startsVariable() {
    return isNext(1, '{')
        || (position + 1 < text.length() && isNameStart(text.charAt(position + 1)));
  }

  /** Skips a literal dollar sign: either {@code $$} or a single one that starts no variable. */
  private void skipDollar() {
    int count = isNext(1, '$') ? 2 : 1;
    position += count;
    dollars += count;
  }

  private Part variable() {
    int dollarIndex = dollars++;
    position++;
    if (!isNext(0, '{')) {
      return new InterpolationTemplate.Variable(
          dollarIndex,
          name(dollarIndex),
          Operator.NONE,
          Absence.UNSET,
          new InterpolationTemplate(List.of()));
    }
    position++;
    VariableName name = name(dollarIndex);
    Absence absence = isNext(0, ':') ? Absence.UNSET_OR_EMPTY : Absence.UNSET;
    position += absence == Absence.UNSET_OR_EMPTY ? 1 : 0;
    Operator operator = operator(dollarIndex, name, absence);
    InterpolationTemplate operand =
        operator == Operator.NONE ? new InterpolationTemplate(List.of()) : operand(dollarIndex);
    close(dollarIndex, name);
    return new InterpolationTemplate.Variable(dollarIndex, name, operator, absence, operand);
  }

  private Operator operator(int dollarIndex, VariableName name, Absence absence) {
    if (position >= text.length()) {
      throw unterminated(dollarIndex, name);
    }
    char symbol = text.charAt(position);
    Operator operator =
        switch (symbol) {
          case '-' -> Operator.DEFAULT;
          case '?' -> Operator.REQUIRED;
          case '+' -> Operator.ALTERNATIVE;
          default -> Operator.NONE;
        };
    if (operator == Operator.NONE && (symbol != '}' || absence == Absence.UNSET_OR_EMPTY)) {
      throw new InterpolationException(
          dollarIndex,
          "invalid interpolation syntax after ${" + name,
          "use ${" + name + "}, ${" + name + ":-default} or ${" + name + ":?error message}");
    }
    position += operator == Operator.NONE ? 0 : 1;
    return operator;
  }

  private InterpolationTemplate operand(int dollarIndex) {
    if (depth == MAX_DEPTH) {
      throw new InterpolationException(
          dollarIndex,
          "variables are nested more than " + MAX_DEPTH + " levels deep",
          "reduce the nesting");
    }
    depth++;
    InterpolationTemplate operand = parts();
    depth--;
    return operand;
  }

  private void close(int dollarIndex, VariableName name) {
    if (!isNext(0, '}')) {
      throw unterminated(dollarIndex, name);
    }
    position++;
  }

  private static InterpolationException unterminated(int dollarIndex, VariableName name) {
    return new InterpolationException(
        dollarIndex, "missing closing brace after ${" + name, "use ${" + name + "}, or " + ESCAPE);
  }

  private VariableName name(int dollarIndex) {
    int from = position;
    while (position < text.length() && isNamePart(text.charAt(position))) {
      position++;
    }
    try {
      return new VariableName(text.substring(from, position));
    } catch (InvalidValueException invalid) {
      String excerpt = text.substring(from, Math.min(text.length(), position + 1));
      throw new InterpolationException(
          dollarIndex,
          "invalid variable reference " + quoted("${" + excerpt),
          "use ${NAME} with letters, digits and underscores, or " + ESCAPE);
    }
  }

  private boolean isNext(int ahead, char expected) {
    return position + ahead < text.length() && text.charAt(position + ahead) == expected;
  }

  private static boolean isNameStart(char c) {
    return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  private static boolean isNamePart(char c) {
    return isNameStart(c) || (c >= '0' && c <= '9');
  }

  /** Thrown for invalid interpolation syntax, or if the interpolated text is too large. */
  static final class InterpolationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int dollarIndex;
    private final String problem;
    private final String remedy;

    InterpolationException(int dollarIndex, String problem, String remedy) {
      super(problem);
      this.dollarIndex = dollarIndex;
      this.problem = problem;
      this.remedy = remedy;
    }

    /**
     * Returns the zero-based index of the offending dollar sign among all dollar signs of the text.
     */
    int dollarIndex() {
      return dollarIndex;
    }

    String problem() {
      return problem;
    }

    String remedy() {
      return remedy;
    }
  }
}
