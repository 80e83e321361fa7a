package org.personalcontainers.core.compose.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;

/**
 * Removes the services, configs and secrets whose {@code x-only-if} key is false, or whose {@code
 * x-unless} key is true.
 */
final class OnlyIfFilter {
  /** Docker ignores keys that start with x-. */
  static final String KEY = "x-only-if";

  static final String UNLESS = "x-unless";

  private static final List<String> SECTIONS = List.of("services", "configs", "secrets");

  private OnlyIfFilter() {}

  static YamlNode.Mapping apply(YamlNode.Mapping document) {
    YamlNode.Mapping result = document;
    for (String section : SECTIONS) {
      if (YamlTreeEdits.child(document, section).isPresent()) {
        result = YamlTreeEdits.update(result, section, OnlyIfFilter::filterSection);
      }
    }
    return result;
  }

  private static YamlNode.Mapping filterSection(YamlNode.Mapping section) {
    Map<String, Entry> result = new LinkedHashMap<>();
    section
        .byKey()
        .forEach((name, entry) -> {
          if (!(entry.value() instanceof YamlNode.Mapping definition)) {
            result.put(name, entry);
          } else if (isEnabled(definition)) {
            result.put(
                name,
                new Entry(
                    entry.key(),
                    entry.position(),
                    YamlTreeEdits.without(YamlTreeEdits.without(definition, KEY), UNLESS)));
          }
        });
    return YamlTreeEdits.with(section, result);
  }

  private static boolean isEnabled(YamlNode.Mapping definition) {
    return !has(definition, KEY, "false") && !has(definition, UNLESS, "true");
  }

  private static boolean has(YamlNode.Mapping definition, String key, String value) {
    return definition
        .entry(key)
        .filter(
            entry -> entry.value() instanceof YamlNode.Scalar scalar && scalar.text().equals(value))
        .isPresent();
  }
}
