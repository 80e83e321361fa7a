package org.personalcontainers.core.spec.tree;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tracks YAML anchors and what their aliases have expanded to. */
final class YamlAnchors {
  private final Map<String, YamlNode> byName = new HashMap<>();
  private final ExpansionBudget expanded = new ExpansionBudget();

  void put(String name, YamlNode node) {
    byName.put(name, node);
  }

  Optional<YamlNode> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Counts one more expansion of the node, and returns whether the total is within the limit. */
  boolean tryExpand(YamlNode node) {
    return expanded.tryAdd(node);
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
