package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SpellingSuggester;

/** Parses the {@code managers} key: auto, or an odd number of node names. */
record ManagersParser(ParseContext context, PartialNodeSpecs nodes) {
  Optional<ManagerSelection> parse(MappingReader root) {
    KeyPath path = root.path(ClusterSpecParser.MANAGERS);
    Optional<YamlNode> tree = root.node(ClusterSpecParser.MANAGERS);
    if (tree.isEmpty() || YamlValueDescriptions.isNull(tree.get())) {
      context.markDefault(path, "based on the number of nodes" + count());
      return Optional.of(new ManagerSelection.Auto());
    }
    return switch (tree.get()) {
      case YamlNode.Sequence list -> listed(path, list);
      case YamlNode.Scalar scalar -> keyword(path, scalar);
      case YamlNode.Mapping mapping -> reject(path, mapping);
      case YamlNode.Invalid _ -> Optional.empty();
    };
  }

  static void print(YamlWriter writer, String key, ManagerSelection managers) {
    writer.value(
        key,
        switch (managers) {
          case ManagerSelection.Auto _ -> "auto";
          case ManagerSelection.Listed listed -> ScalarTypes.formatList(listed.nodes());
        });
  }

  private String count() {
    OptionalInt count = nodes.count();
    return count.isPresent() ? ", currently " + ManagerSelection.countFor(count.getAsInt()) : "";
  }

  private Optional<ManagerSelection> keyword(KeyPath path, YamlNode.Scalar scalar) {
    context.markExplicit(path);
    if (scalar.text().equals("auto")) {
      return Optional.of(new ManagerSelection.Auto());
    }
    Optional<String> suggestion = context.suggest(scalar.text(), List.of("auto"));
    context.add(
        path,
        "expected auto or a list of nodes, found " + quoted(scalar.text()),
        suggestion
            .map(SpellingSuggester::didYouMean)
            .orElse("use " + NodeListParser.bracketed(scalar.text())));
    return Optional.empty();
  }

  private Optional<ManagerSelection> reject(KeyPath path, YamlNode.Mapping mapping) {
    context.add(
        path,
        "expected auto or a list of nodes, found " + YamlValueDescriptions.describe(mapping),
        "use auto, or " + NodeListParser.bracketed(String.join(" ", mapping.byKey().keySet())));
    return Optional.empty();
  }

  private Optional<ManagerSelection> listed(KeyPath path, YamlNode.Sequence list) {
    context.markExplicit(path);
    Optional<List<NodeName>> names = new NodeListParser(context, nodes).parse(path, list);
    int count = list.items().size();
    if (list.extent() == YamlNode.Extent.COMPLETE && count % 2 == 0) {
      context.add(path, evenCountMessage(count), evenCountRemedy(count));
    }
    return names.map(listed -> new ManagerSelection.Listed(new TreeSet<>(listed)));
  }

  private static String evenCountMessage(int count) {
    return count == 0
        ? "a cluster requires at least one manager"
        : "the number of managers must be odd: %s managers tolerate no more failures than %s"
            .formatted(count, count - 1);
  }

  private String evenCountRemedy(int count) {
    boolean canAddOne = nodes.count().orElse(0) > count;
    if (count == 0) {
      return "list 1, 3 or 5 nodes, or use auto";
    }
    return "remove one" + (canAddOne ? ", add one" : "") + ", or use auto";
  }
}
