package org.personalcontainers.core.spec.yaml;

import java.util.function.Function;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlScalars;

/**
 * Parses, validates and prints one type of scalar.
 *
 * @param example a valid value, for use in remedies
 * @param parse throws {@link org.personalcontainers.core.value.InvalidValueException} if the value
 *     is invalid
 * @param format returns the YAML text of a value
 */
record ScalarType<T>(String example, Function<YamlNode.Scalar, T> parse, Function<T, String> format)
    implements ValuePrinter<T> {
  /** Creates a type whose values are printed with {@code toString}, quoted if necessary. */
  ScalarType(String example, Function<YamlNode.Scalar, T> parse) {
    this(example, parse, value -> YamlScalars.format(String.valueOf(value)));
  }

  ScalarType<T> printedAs(Function<T, String> text) {
    return new ScalarType<>(example, parse, text);
  }

  @Override
  public void print(YamlWriter writer, String key, T value) {
    writer.value(key, format.apply(value));
  }
}
