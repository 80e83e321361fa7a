package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.NodeName;

/** Parses lists of node names. */
record NodeListParser(ParseContext context, PartialNodeSpecs nodes) {
  /** Returns the names, or empty if one is invalid or duplicated. */
  Optional<List<NodeName>> parse(KeyPath path, YamlNode.Sequence sequence) {
    Map<NodeName, Integer> names = new LinkedHashMap<>();
    int valid = 0;
    for (int i = 0; i < sequence.items().size() && !context.isFull(); i++) {
      Optional<NodeName> name = name(path.item(i), sequence.items().get(i));
      if (name.isPresent() && isNew(names, name.get(), path, i)) {
        valid++;
      }
    }
    boolean complete =
        valid == sequence.items().size() && sequence.extent() == YamlNode.Extent.COMPLETE;
    return complete ? Optional.of(new ArrayList<>(names.keySet())) : Optional.empty();
  }

  private Optional<NodeName> name(KeyPath path, YamlNode item) {
    if (item instanceof YamlNode.Scalar scalar && !YamlValueDescriptions.isNull(item)) {
      Optional<NodeName> name = MappingReader.parse(context, path, scalar, nameParser());
      name.ifPresent(node -> nodes.requireDefined(node, path, context));
      return name;
    }
    if (!(item instanceof YamlNode.Invalid)) {
      context.add(
          path,
          item.position(),
          "expected a node name, found " + YamlValueDescriptions.describe(item),
          "use a name such as pi1");
    }
    return Optional.empty();
  }

  static ScalarType<NodeName> nameParser() {
    return ScalarTypes.name("pi1", NodeName::new);
  }

  private boolean isNew(Map<NodeName, Integer> names, NodeName name, KeyPath path, int index) {
    boolean isNew = names.putIfAbsent(name, index) == null;
    if (!isNew) {
      context.add(path.item(index), "duplicate entry " + quoted(name.value()), "remove it");
    }
    return isNew;
  }

  /** Formats the names in a string as a list, to suggest the missing brackets. */
  static String bracketed(String text) {
    String list = String.join(", ", text.strip().split("[,\\s]+"));
    return list.length() > 200 ? "[pi1, pi2, pi3]" : "[" + list + "]";
  }
}
