package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.InvalidValueException;

/** Parses the entries of mappings whose keys are user-defined names. */
final class NamedEntries {
  static final ScalarType<String> TEXT = ScalarTypes.text("text");

  private NamedEntries() {}

  /** Parses the key as a name. */
  static <T> Optional<T> key(
      ParseContext context, KeyPath path, Entry entry, Function<String, T> constructor) {
    try {
      return Optional.of(constructor.apply(entry.key()));
    } catch (InvalidValueException invalid) {
      context.add(path, entry.position(), invalid.problem(), invalid.remedy());
      return Optional.empty();
    }
  }

  /** Parses the value as a string. */
  static Optional<String> text(ParseContext context, KeyPath path, Entry entry) {
    if (entry.value() instanceof YamlNode.Scalar scalar && !YamlValueDescriptions.isNull(scalar)) {
      return MappingReader.parse(context, path, scalar, TEXT);
    }
    if (!(entry.value() instanceof YamlNode.Invalid)) {
      context.add(
          path,
          entry.value() instanceof YamlNode.Scalar
              ? "missing value"
              : "expected a string, found " + YamlValueDescriptions.describe(entry.value()),
          "use " + path.last() + ": \"...\", or \"\" for an empty string");
    }
    return Optional.empty();
  }
}
