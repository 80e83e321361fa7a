package org.personalcontainers.core.spec.tree;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node of a YAML document with its position. Scalars are not yet converted to types. */
public sealed interface YamlNode {
  SourcePosition position();

  /** Follows the keys through nested mappings. */
  default Optional<YamlNode> at(String... keys) {
    Optional<YamlNode> node = Optional.of(this);
    for (String key : keys) {
      node =
          node.map(it -> it instanceof Mapping map ? map.byKey().get(key) : null).map(Entry::value);
    }
    return node;
  }

  record Scalar(SourcePosition position, String text, Style style) implements YamlNode {}

  record Mapping(SourcePosition position, Map<String, Entry> byKey, Extent extent)
      implements YamlNode {
    public Mapping {
      byKey = Collections.unmodifiableMap(new LinkedHashMap<>(byKey));
    }

    public Collection<Entry> entries() {
      return byKey.values();
    }

    public Optional<Entry> entry(String key) {
      return Optional.ofNullable(byKey.get(key));
    }
  }

  record Sequence(SourcePosition position, List<YamlNode> items, Extent extent)
      implements YamlNode {
    public Sequence {
      items = List.copyOf(items);
    }
  }

  /** A value that could not be parsed. A problem has been recorded. */
  record Invalid(SourcePosition position) implements YamlNode {}

  record Entry(String key, SourcePosition position, YamlNode value) {}

  /**
   * A quoted scalar is always a string. The meaning of a plain scalar depends on the expected type.
   */
  enum Style {
    PLAIN,
    QUOTED
  }

  /**
   * Whether a syntax error cut the node short. Keys that a truncated node lacks are not reported as
   * missing.
   */
  enum Extent {
    COMPLETE,
    TRUNCATED
  }
}
