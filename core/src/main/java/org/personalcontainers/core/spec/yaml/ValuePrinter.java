package org.personalcontainers.core.spec.yaml;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Prints the value of a cluster.yml key. */
interface ValuePrinter<T> {
  void print(YamlWriter writer, String key, T value);

  /** Returns the paths of the keys inside the value, such as {@code volumes.NAME.mount}. */
  default List<String> keyPaths() {
    return List.of();
  }

  /** Returns a printer for a list of names. */
  static <T extends Collection<?>> ValuePrinter<T> list() {
    return (writer, key, names) -> writer.value(key, ScalarTypes.formatList(names));
  }

  /** Returns a printer for a mapping from user-defined names to values of this type. */
  default <M extends Map<?, T>> ValuePrinter<M> byName() {
    ValuePrinter<T> entry = this;
    return new ValuePrinter<>() {
      @Override
      public void print(YamlWriter writer, String key, M entries) {
        if (entries.isEmpty()) {
          writer.value(key, "{}");
        } else {
          writer.mapping(
              key,
              () -> entries.forEach((name, value) -> entry.print(writer, name.toString(), value)));
        }
      }

      @Override
      public List<String> keyPaths() {
        return entry.keyPaths().stream().map(path -> "NAME." + path).toList();
      }
    };
  }
}
