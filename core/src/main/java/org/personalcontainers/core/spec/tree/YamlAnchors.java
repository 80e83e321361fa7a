package org.personalcontainers.core.spec.tree;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tracks YAML anchors and the number of values that aliases have expanded to. */
public final class YamlAnchors {
  /** Without a limit, a few hundred bytes can expand to billions of values. */
  static final int MAX_EXPANDED_VALUES = 50_000;

  private final Map<String, YamlNode> byName = new HashMap<>();
  private int expandedValues;

  void put(String name, YamlNode node) {
    byName.put(name, node);
  }

  Optional<YamlNode> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Counts one more expansion of the node, and returns whether the total is within the limit. */
  public boolean tryExpand(YamlNode node) {
    expandedValues = Math.min(MAX_EXPANDED_VALUES + 1, expandedValues + size(node));
    return expandedValues <= MAX_EXPANDED_VALUES;
  }

  private static int size(YamlNode node) {
    return 1
        + switch (node) {
          case YamlNode.Mapping mapping ->
              mapping.entries().stream().mapToInt(entry -> size(entry.value())).sum();
          case YamlNode.Sequence sequence ->
              sequence.items().stream().mapToInt(YamlAnchors::size).sum();
          case YamlNode.Scalar _, YamlNode.Invalid _ -> 0;
        };
  }

  /** Returns the nesting depth of mappings and lists in the node. */
  static int depth(YamlNode node) {
    return switch (node) {
      case YamlNode.Mapping mapping ->
          1 + mapping.entries().stream().mapToInt(entry -> depth(entry.value())).max().orElse(0);
      case YamlNode.Sequence sequence ->
          1 + sequence.items().stream().mapToInt(YamlAnchors::depth).max().orElse(0);
      case YamlNode.Scalar _, YamlNode.Invalid _ -> 0;
    };
  }
}
