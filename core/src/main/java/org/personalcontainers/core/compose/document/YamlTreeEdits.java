package org.personalcontainers.core.compose.document;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlNode.Style;

/** Edits immutable YAML trees. Each method returns a new tree. */
public final class YamlTreeEdits {
  private YamlTreeEdits() {}

  public static YamlNode.Scalar text(SourcePosition position, String text) {
    return new YamlNode.Scalar(position, text, Style.QUOTED);
  }

  public static Mapping empty(SourcePosition position) {
    return new Mapping(position, Map.of(), Extent.COMPLETE);
  }

  public static Mapping with(Mapping mapping, Map<String, Entry> entries) {
    return new Mapping(mapping.position(), entries, mapping.extent());
  }

  public static Mapping with(Mapping mapping, String key, YamlNode value) {
    Map<String, Entry> entries = new LinkedHashMap<>(mapping.byKey());
    entries.put(key, new Entry(key, mapping.position(), value));
    return with(mapping, entries);
  }

  /** Converts a list of names to mapping syntax, with an empty mapping for each name. */
  public static Map<String, Entry> emptyEntries(YamlNode.Sequence names) {
    Map<String, Entry> entries = new LinkedHashMap<>();
    for (YamlNode item : names.items()) {
      if (item instanceof YamlNode.Scalar name) {
        entries.put(name.text(), new Entry(name.text(), name.position(), empty(name.position())));
      }
    }
    return entries;
  }

  public static Mapping without(Mapping mapping, String key) {
    Map<String, Entry> entries = new LinkedHashMap<>(mapping.byKey());
    entries.remove(key);
    return with(mapping, entries);
  }

  public static Mapping retainKeys(Mapping mapping, Set<String> keys) {
    Map<String, Entry> entries = new LinkedHashMap<>(mapping.byKey());
    entries.keySet().retainAll(keys);
    return with(mapping, entries);
  }

  /** Sets the key unless it is present. */
  public static Mapping withDefault(Mapping mapping, String key, String text) {
    return mapping.entry(key).isPresent()
        ? mapping
        : with(mapping, key, text(mapping.position(), text));
  }

  /** Transforms the mapping under the key, starting from an empty one if the key is absent. */
  public static Mapping update(Mapping mapping, String key, UnaryOperator<Mapping> change) {
    return with(mapping, key, change.apply(child(mapping, key).orElse(empty(mapping.position()))));
  }

  public static Mapping updateService(
      Mapping document, String name, UnaryOperator<Mapping> change) {
    return update(document, "services", services -> update(services, name, change));
  }

  /** Removes labels of a service, and adds or replaces others. */
  public static Mapping withDeployLabels(
      Mapping document,
      ServiceName service,
      Collection<String> removed,
      Map<String, String> added) {
    return updateService(
        document,
        service.value(),
        it ->
            update(
                it,
                "deploy",
                deploy -> {
                  Mapping rest = deploy;
                  for (String name :
                      Stream.concat(removed.stream(), added.keySet().stream()).toList()) {
                    rest = withoutSetting(rest, "labels", name);
                  }
                  return withSettings(rest, "labels", new TreeMap<>(added));
                }));
  }

  /** Transforms each service of a document. The function gets it as a node and as a mapping. */
  public static Mapping mapServices(
      Mapping document, BiFunction<ComposeNode, Mapping, Mapping> change) {
    Optional<Mapping> services = child(document, "services");
    if (services.isEmpty()) {
      return document;
    }
    Map<String, Entry> entries = new LinkedHashMap<>(services.get().byKey());
    entries.replaceAll((name, entry) -> {
      ComposeNode node = new ComposeNode(KeyPath.ROOT.key("services").key(name), entry.value());
      return entry.value() instanceof Mapping service
          ? new Entry(name, entry.position(), change.apply(node, service))
          : entry;
    });
    return with(document, "services", with(services.get(), entries));
  }

  public static Mapping mapValues(Mapping mapping, UnaryOperator<YamlNode> change) {
    Map<String, Entry> entries = new LinkedHashMap<>(mapping.byKey());
    entries.replaceAll(
        (key, entry) -> new Entry(key, entry.position(), change.apply(entry.value())));
    return with(mapping, entries);
  }

  /** Transforms all scalars, but no keys. */
  public static Mapping mapScalars(Mapping mapping, UnaryOperator<YamlNode.Scalar> change) {
    return mapValues(mapping, value -> mapScalarsIn(value, change));
  }

  private static YamlNode mapScalarsIn(YamlNode node, UnaryOperator<YamlNode.Scalar> change) {
    return switch (node) {
      case YamlNode.Scalar scalar -> change.apply(scalar);
      case Mapping mapping -> mapScalars(mapping, change);
      case YamlNode.Sequence list ->
          new YamlNode.Sequence(
              list.position(),
              list.items().stream().map(item -> mapScalarsIn(item, change)).toList(),
              list.extent());
      case YamlNode.Invalid _ -> node;
    };
  }

  public static Optional<Mapping> child(Mapping mapping, String key) {
    return mapping.at(key).filter(Mapping.class::isInstance).map(Mapping.class::cast);
  }

  public static Mapping withSetting(Mapping mapping, String key, String name, String value) {
    return withSettings(mapping, key, Map.of(name, value));
  }

  /**
   * Adds settings under the key, in mapping syntax ({@code a: b}) or list syntax ({@code - a=b}).
   * Existing settings take precedence.
   */
  public static Mapping withSettings(Mapping mapping, String key, Map<String, String> settings) {
    Optional<YamlNode> list = mapping.at(key);
    return list.isPresent() && list.get() instanceof YamlNode.Sequence sequence
        ? with(mapping, key, withItems(sequence, settings))
        : update(mapping, key, child -> withEntries(child, settings));
  }

  private static Mapping withEntries(Mapping child, Map<String, String> settings) {
    Map<String, Entry> entries = new LinkedHashMap<>(child.byKey());
    settings.forEach((name, value) ->
        entries.putIfAbsent(
            name, new Entry(name, child.position(), text(child.position(), value))));
    return with(child, entries);
  }

  private static YamlNode.Sequence withItems(
      YamlNode.Sequence sequence, Map<String, String> settings) {
    Set<String> existing = new HashSet<>();
    for (YamlNode item : sequence.items()) {
      if (item instanceof YamlNode.Scalar scalar) {
        existing.add(scalar.text().replaceAll("(?s)=.*", ""));
      }
    }
    List<YamlNode> items = new ArrayList<>(sequence.items());
    settings.forEach((name, value) -> {
      if (!existing.contains(name)) {
        items.add(text(sequence.position(), name + "=" + value));
      }
    });
    return new YamlNode.Sequence(sequence.position(), items, sequence.extent());
  }

  /** Appends an item to the list under the key, creating the list if needed. */
  public static Mapping withItem(Mapping mapping, String key, String text) {
    Optional<YamlNode> list = mapping.at(key);
    List<YamlNode> items = new ArrayList<>();
    if (list.isPresent() && list.get() instanceof YamlNode.Sequence existing) {
      items.addAll(existing.items());
    }
    items.removeIf(item -> item instanceof YamlNode.Scalar scalar && scalar.text().equals(text));
    items.add(text(mapping.position(), text));
    return with(mapping, key, new YamlNode.Sequence(mapping.position(), items, Extent.COMPLETE));
  }

  /** Removes a setting under the key, in mapping or list syntax. */
  public static Mapping withoutSetting(Mapping mapping, String key, String name) {
    return mapping
        .at(key)
        .map(list ->
            switch (list) {
              case YamlNode.Sequence sequence -> with(mapping, key, withoutItem(sequence, name));
              case Mapping child -> with(mapping, key, without(child, name));
              case YamlNode.Scalar _, YamlNode.Invalid _ -> mapping;
            })
        .orElse(mapping);
  }

  private static YamlNode.Sequence withoutItem(YamlNode.Sequence sequence, String name) {
    List<YamlNode> items =
        sequence.items().stream()
            .filter(item ->
                !(item instanceof YamlNode.Scalar scalar)
                    || !scalar.text().replaceAll("(?s)=.*", "").equals(name))
            .toList();
    return new YamlNode.Sequence(sequence.position(), items, sequence.extent());
  }
}
