package org.personalcontainers.core.compose.interpolation;

import java.util.List;
import org.personalcontainers.core.spec.tree.SourcePosition;

/**
 * Finds dollar signs in the source text. The YAML scanner does not create dollar signs, so counting
 * them maps a position in a value to a position in the file.
 */
public record DollarSignLocator(List<String> lines) {
  public DollarSignLocator {
    lines = List.copyOf(lines);
  }

  /**
   * Returns the position of the dollar sign with the given zero-based index, counting from {@code
   * from}.
   */
  SourcePosition locate(SourcePosition from, int index) {
    int remaining = index;
    for (int line = from.line(); line <= lines.size(); line++) {
      String text = lines.get(line - 1);
      int offset = line == from.line() ? startOf(text, from.column()) : 0;
      for (offset = text.indexOf('$', offset);
          offset >= 0;
          offset = text.indexOf('$', offset + 1)) {
        if (remaining-- == 0) {
          return new SourcePosition(line, text.codePointCount(0, offset) + 1);
        }
      }
    }
    return from;
  }

  private static int startOf(String text, int column) {
    int codePoints = text.codePointCount(0, text.length());
    return text.offsetByCodePoints(0, Math.min(codePoints, column - 1));
  }
}
