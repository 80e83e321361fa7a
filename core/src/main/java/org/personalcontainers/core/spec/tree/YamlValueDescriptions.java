package org.personalcontainers.core.spec.tree;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.Set;

/** Describes YAML values for error messages. */
public final class YamlValueDescriptions {
  private static final Set<String> NULL_LITERALS = Set.of("", "~", "null", "Null", "NULL");

  private YamlValueDescriptions() {}

  public static boolean isNull(YamlNode node) {
    return node instanceof YamlNode.Scalar scalar
        && scalar.style() == YamlNode.Style.PLAIN
        && NULL_LITERALS.contains(scalar.text());
  }

  public static String describe(YamlNode node) {
    return switch (node) {
      case YamlNode.Mapping _ -> "a mapping";
      case YamlNode.Sequence _ -> "a list";
      case YamlNode.Scalar scalar -> isNull(scalar) ? "no value" : quoted(scalar.text());
      case YamlNode.Invalid _ -> "an invalid value";
    };
  }
}
