package org.personalcontainers.core.spec.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The keys of one mapping in cluster.yml. A parser declares them as constants, in the order in
 * which they are printed. The printed file, the check for unknown keys and its suggestions all
 * follow from these declarations.
 *
 * @param <S> the spec record that holds the values
 */
final class SpecSection<S> implements ValuePrinter<S> {
  /** A key whose value is another section. */
  record Nested(String name, SpecSection<?> keys, String example) {}

  private record Declaration<S, T>(
      String name, ValuePrinter<T> printer, Function<S, Optional<T>> getter) {
    void print(YamlWriter writer, S spec) {
      getter.apply(spec).ifPresent(value -> printer.print(writer, name, value));
    }
  }

  private final List<Declaration<S, ?>> keys = new ArrayList<>();

  /** Declares a scalar key that always has a value in the spec. */
  <T> SpecKey<T> key(String name, ScalarType<T> type, Function<S, T> getter) {
    return new SpecKey<>(collection(name, type, getter), type);
  }

  /** Declares a scalar key that is printed only if it has a value. */
  <T> SpecKey<T> optionalKey(String name, ScalarType<T> type, Function<S, Optional<T>> getter) {
    return new SpecKey<>(optionalCollection(name, type, getter), type);
  }

  /** Declares a nested section. The example is a valid value, for use in remedies. */
  <T> Nested section(String name, SpecSection<T> section, Function<S, T> getter, String example) {
    return new Nested(collection(name, section, getter), section, example);
  }

  /** Like {@link #section}, for a section that is printed only if it is present. */
  <T> Nested optionalSection(
      String name, SpecSection<T> section, Function<S, Optional<T>> getter, String example) {
    return new Nested(optionalCollection(name, section, getter), section, example);
  }

  /** Declares a list or a mapping that the caller parses, and returns its name. */
  <T> String collection(String name, ValuePrinter<T> printer, Function<S, T> getter) {
    return optionalCollection(name, printer, getter.andThen(Optional::of));
  }

  /** Like {@link #collection}, for a key that is printed only if it has a value. */
  <T> String optionalCollection(
      String name, ValuePrinter<T> printer, Function<S, Optional<T>> getter) {
    keys.add(new Declaration<>(name, printer, getter));
    return name;
  }

  List<String> names() {
    return keys.stream().map(Declaration::name).toList();
  }

  @Override
  public List<String> keyPaths() {
    List<String> paths = new ArrayList<>();
    for (Declaration<S, ?> key : keys) {
      paths.add(key.name());
      key.printer().keyPaths().forEach(path -> paths.add(key.name() + "." + path));
    }
    return paths;
  }

  /** Returns the path of a key in or below this section, unless it is valid in several places. */
  Optional<String> pathOf(String name) {
    List<String> paths =
        keyPaths().stream()
            .filter(path -> path.substring(path.lastIndexOf('.') + 1).equals(name))
            .toList();
    return paths.size() == 1 ? Optional.of(paths.getFirst()) : Optional.empty();
  }

  @Override
  public void print(YamlWriter writer, String key, S spec) {
    writer.mapping(key, () -> printKeys(writer, spec));
  }

  void printKeys(YamlWriter writer, S spec) {
    keys.forEach(key -> key.print(writer, spec));
  }
}
