package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SpellingSuggester;

/**
 * Reads a mapping that has a fixed set of keys. An empty result means that an optional key is
 * absent or that a problem has been recorded.
 */
final class MappingReader {
  /** YAML reads "address:192.168.1.11" and "address 192.168.1.11" as a single string. */
  private static final Pattern MISSING_SEPARATOR = Pattern.compile("([a-z]+)(:| +:?)(\\S.{0,80})");

  private final ParseContext context;
  private final KeyPath path;
  private final YamlNode.Mapping mapping;
  private final Set<String> misspelled = new HashSet<>();

  MappingReader(ParseContext context, KeyPath path, YamlNode.Mapping mapping, List<String> known) {
    this.context = context;
    this.path = path;
    this.mapping = mapping;
    List<String> absent = known.stream().filter(key -> mapping.entry(key).isEmpty()).toList();
    for (Entry entry : mapping.entries()) {
      if (!known.contains(entry.key()) && !context.isFull()) {
        rejectUnknown(entry, known, absent);
      }
    }
  }

  private void rejectUnknown(Entry entry, List<String> known, List<String> absent) {
    Matcher unseparated = MISSING_SEPARATOR.matcher(entry.key());
    if (unseparated.matches() && known.contains(unseparated.group(1))) {
      misspelled.add(unseparated.group(1));
      rejectMissingSeparator(entry, unseparated.group(1), unseparated.group(3));
      return;
    }
    Optional<String> suggestion = context.suggest(entry.key(), absent);
    suggestion.ifPresent(misspelled::add);
    Optional<String> misplacedHint = context.fileType().misplacedKeyHint(entry.key());
    context.add(
        path.key(entry.key()),
        entry.position(),
        "unknown key " + quoted(entry.key()),
        suggestion
            .map(SpellingSuggester::didYouMean)
            .or(() -> misplacedHint)
            .orElse("valid keys: " + String.join(", ", known)));
  }

  private void rejectMissingSeparator(Entry entry, String key, String value) {
    context.add(
        path.key(entry.key()),
        entry.position(),
        "a key must be followed by a colon and a space",
        "set it like this: " + key + ": " + value);
  }

  KeyPath path() {
    return path;
  }

  KeyPath path(SpecKey<?> key) {
    return path(key.name());
  }

  KeyPath path(String key) {
    return path.key(key);
  }

  /**
   * Returns whether the key is present, even if misspelled or empty, or might have been lost to a
   * syntax error.
   */
  boolean has(String key) {
    return mapping.entry(key).isPresent()
        || misspelled.contains(key)
        || mapping.extent() == Extent.TRUNCATED;
  }

  /** Returns the unparsed value of the key. */
  Optional<YamlNode> node(String key) {
    return mapping.at(key);
  }

  boolean has(SpecKey<?> key) {
    return has(key.name());
  }

  /**
   * Returns the value of the key, or its default. Records a problem if a required key is absent.
   */
  <T> Optional<T> read(SpecKey<T> key) {
    String name = key.name();
    if (has(name)) {
      return node(name).flatMap(tree -> value(name, tree, key.type()));
    }
    if (key.isRequired()) {
      context.add(
          path(name),
          "missing required key",
          "set it like this: " + name + ": " + key.type().example());
    }
    key.fallback().ifPresent(fallback -> context.markDefault(path(name), fallback.reason()));
    return key.fallback().map(SpecKey.Default::value);
  }

  /** Returns a reader for a nested section, which has no keys if the section is absent. */
  Optional<MappingReader> read(SpecSection.Nested section) {
    String name = section.name();
    return mapping(name, name + ": " + section.example())
        .map(nested -> new MappingReader(context, path(name), nested, section.keys().names()));
  }

  /** Returns a reader for a nested section, or empty if the section is absent. */
  Optional<MappingReader> readIfPresent(SpecSection.Nested section) {
    return node(section.name()).flatMap(_ -> read(section));
  }

  /** Records the origin of a collection, which is needed even if the collection is empty. */
  void recordOrigin(String key) {
    if (mapping.byKey().containsKey(key)) {
      context.markExplicit(path(key));
    } else {
      context.markDefault(path(key), "none");
    }
  }

  private <T> Optional<T> value(String key, YamlNode tree, ScalarType<T> parser) {
    if (tree instanceof YamlNode.Scalar scalar && !YamlValueDescriptions.isNull(tree)) {
      return parse(context, path(key), scalar, parser);
    }
    if (!(tree instanceof YamlNode.Invalid)) {
      context.add(
          path(key),
          tree instanceof YamlNode.Scalar ? context.positionOf(path(key)) : tree.position(),
          tree instanceof YamlNode.Scalar
              ? "missing value"
              : "expected a single value, found " + YamlValueDescriptions.describe(tree),
          "set it like this: " + key + ": " + parser.example());
    }
    return Optional.empty();
  }

  static <T> Optional<T> parse(
      ParseContext context, KeyPath path, YamlNode.Scalar scalar, ScalarType<T> parser) {
    context.markExplicit(path);
    try {
      return Optional.of(parser.parse().apply(scalar));
    } catch (InvalidValueException invalid) {
      context.add(path, invalid);
      return Optional.empty();
    }
  }

  /** Returns the mapping at the key, or an empty mapping if the key is absent or null. */
  Optional<YamlNode.Mapping> mapping(String key, String example) {
    Extent extent = has(key) ? Extent.TRUNCATED : Extent.COMPLETE;
    YamlNode empty = new YamlNode.Mapping(context.positionOf(path(key)), Map.of(), extent);
    return mapping(context, path(key), node(key).orElse(empty), example);
  }

  static Optional<YamlNode.Mapping> mapping(
      ParseContext context, KeyPath path, YamlNode tree, String example) {
    if (tree instanceof YamlNode.Mapping mapping) {
      return Optional.of(mapping);
    }
    if (YamlValueDescriptions.isNull(tree)) {
      return Optional.of(new YamlNode.Mapping(tree.position(), Map.of(), Extent.COMPLETE));
    }
    if (!(tree instanceof YamlNode.Invalid)) {
      context.add(
          path,
          tree.position(),
          "expected a mapping, found " + YamlValueDescriptions.describe(tree),
          "use " + example);
    }
    return Optional.empty();
  }
}
