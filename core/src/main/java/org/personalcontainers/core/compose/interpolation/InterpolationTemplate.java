package org.personalcontainers.core.compose.interpolation;

import java.util.List;
import org.personalcontainers.core.compose.variable.VariableName;

/** Parsed text with variable references. */
record InterpolationTemplate(List<Part> parts) {
  InterpolationTemplate {
    parts = List.copyOf(parts);
  }

  sealed interface Part {}

  record Text(String text) implements Part {}

  /**
   * A variable reference with its optional operator.
   *
   * @param dollarIndex the zero-based index of its dollar sign among all dollar signs of the text
   * @param operand the text after the operator; empty if there is no operator
   */
  record Variable(
      int dollarIndex,
      VariableName name,
      Operator operator,
      Absence absence,
      InterpolationTemplate operand)
      implements Part {}

  enum Operator {
    NONE,
    DEFAULT,
    REQUIRED,
    ALTERNATIVE
  }

  /** What counts as missing. With a colon before the operator, an empty value does too. */
  enum Absence {
    UNSET,
    UNSET_OR_EMPTY
  }
}
