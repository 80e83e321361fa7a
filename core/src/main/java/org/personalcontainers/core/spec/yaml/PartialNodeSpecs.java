package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SpellingSuggester;

/**
 * The nodes that could be parsed.
 *
 * @param names all names in the section, including invalid ones
 */
record PartialNodeSpecs(List<PartialNodeSpec> nodes, Set<String> names, Extent extent) {
  private static final int MAX_LISTED = 8;

  /** Returns the number of nodes, or empty if a syntax error truncated the section. */
  OptionalInt count() {
    return extent == Extent.COMPLETE && !names.isEmpty()
        ? OptionalInt.of(names.size())
        : OptionalInt.empty();
  }

  /** Records a problem if the node is not defined. */
  void requireDefined(NodeName name, KeyPath path, ParseContext context) {
    if (count().isPresent() && !names.contains(name.value())) {
      String remedy =
          suggest(name.value(), context)
              .map(SpellingSuggester::didYouMean)
              .orElse("add it under nodes, or use a defined node" + nameList());
      context.add(path, "node " + quoted(name.value()) + " is not defined", remedy);
    }
  }

  /** A name that differs only in its digits is another node, not a typo. */
  private Optional<String> suggest(String input, ParseContext context) {
    return context
        .suggest(input, names)
        .filter(node -> !withoutDigits(node).equals(withoutDigits(input)));
  }

  private static String withoutDigits(String name) {
    return name.replaceAll("[0-9]", "");
  }

  private String nameList() {
    List<String> listed =
        nodes.stream().flatMap(node -> node.name().stream()).map(NodeName::value).toList();
    return listed.size() > MAX_LISTED || listed.isEmpty() ? "" : ": " + String.join(", ", listed);
  }

  SortedMap<NodeName, NodeSpec> specs() {
    SortedMap<NodeName, NodeSpec> specs = new TreeMap<>();
    nodes.stream().map(PartialNodeSpec::spec).forEach(node -> specs.put(node.name(), node));
    return specs;
  }
}
