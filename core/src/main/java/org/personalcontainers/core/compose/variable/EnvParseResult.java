package org.personalcontainers.core.compose.variable;

import java.util.List;
import org.personalcontainers.core.spec.tree.FileProblem;

/** The result of parsing an env file. */
public sealed interface EnvParseResult {
  record Parsed(VariableValues values) implements EnvParseResult {}

  /**
   * The file has at least one error. The errors are in line order and contain none of its values.
   */
  record Invalid(List<FileProblem> problems) implements EnvParseResult {
    public Invalid {
      problems = List.copyOf(problems);
    }
  }
}
