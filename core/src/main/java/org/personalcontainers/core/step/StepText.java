package org.personalcontainers.core.step;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats values for step descriptions. */
final class StepText {
  private StepText() {}

  static String pairs(Map<?, String> pairs) {
    return pairs.entrySet().stream()
        .map(pair -> pair.getKey() + "=" + pair.getValue())
        .collect(Collectors.joining(" "));
  }

  static String nodes(int count) {
    return count == 1 ? "1 node" : count + " nodes";
  }

  static String lowerCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
