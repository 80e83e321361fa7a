package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ValueSchema;
import org.personalcontainers.core.compose.document.ValueSchema.Dropped;
import org.personalcontainers.core.compose.document.ValueSchema.FixedKeys;
import org.personalcontainers.core.compose.document.ValueSchema.Ignored;
import org.personalcontainers.core.compose.document.ValueSchema.Rejected;
import org.personalcontainers.core.compose.document.ValueSchema.Restricted;
import org.personalcontainers.core.compose.document.ValueSchema.Rule;
import org.personalcontainers.core.compose.document.ValueSchema.ScalarType;
import org.personalcontainers.core.compose.interpolation.Interpolator;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.SpellingSuggester;

/**
 * Normalizes a compose file for swarm: interpolates variables, drops unsupported keys and checks
 * the type of every value. In the result, only non-string scalars have the plain style.
 */
public final class ComposeNormalizer {
  private final ScalarNormalizer scalars;
  private final ComposeDiagnostics diagnostics;

  public ComposeNormalizer(Interpolator interpolator, ComposeDiagnostics diagnostics) {
    this.scalars = new ScalarNormalizer(interpolator, diagnostics);
    this.diagnostics = diagnostics;
  }

  /** Returns empty if the value is dropped or an error was reported. */
  public Optional<YamlNode> normalize(KeyPath path, ValueSchema schema, YamlNode tree) {
    if (tree instanceof YamlNode.Invalid || diagnostics.problems().isFull()) {
      return Optional.empty();
    }
    return switch (schema) {
      case ScalarType type when tree instanceof YamlNode.Scalar scalar ->
          scalars.normalize(path, type, scalar);
      case ValueSchema.OneOf oneOf when tree instanceof YamlNode.Scalar scalar ->
          scalars.normalize(path, oneOf, scalar);
      case Restricted restricted when tree instanceof YamlNode.Scalar scalar ->
          normalizeRestricted(path, restricted, scalar);
      case ValueSchema.AnyOf anyOf ->
          firstMatch(anyOf, tree)
              .map(match -> normalize(path, match, tree))
              .orElseGet(() -> reject(path, anyOf, tree));
      case FixedKeys fixedKeys when tree instanceof Mapping mapping ->
          Optional.of(normalizeFixedKeys(path, fixedKeys, mapping));
      case ValueSchema.AnyKeys anyKeys when tree instanceof Mapping mapping ->
          Optional.of(normalizeAnyKeys(path, anyKeys, mapping));
      case ValueSchema.ListOf items when tree instanceof YamlNode.Sequence sequence ->
          Optional.of(normalizeList(path, items, sequence));
      case ScalarType _,
          ValueSchema.OneOf _,
          Restricted _,
          FixedKeys _,
          ValueSchema.AnyKeys _,
          ValueSchema.ListOf _ ->
          reject(path, schema, tree);
    };
  }

  private static Optional<ValueSchema> firstMatch(ValueSchema.AnyOf anyOf, YamlNode tree) {
    return anyOf.alternatives().stream().filter(schema -> matches(schema, tree)).findFirst();
  }

  private static boolean matches(ValueSchema schema, YamlNode tree) {
    return switch (schema) {
      case ScalarType _, ValueSchema.OneOf _, Restricted _ ->
          tree instanceof YamlNode.Scalar && !YamlValueDescriptions.isNull(tree);
      case FixedKeys _, ValueSchema.AnyKeys _ -> tree instanceof Mapping;
      case ValueSchema.ListOf _ -> tree instanceof YamlNode.Sequence;
      case ValueSchema.AnyOf anyOf ->
          anyOf.alternatives().stream().anyMatch(alternative -> matches(alternative, tree));
    };
  }

  /** Reports a type error. A key without a value is ignored. */
  private Optional<YamlNode> reject(KeyPath path, ValueSchema schema, YamlNode tree) {
    if (!YamlValueDescriptions.isNull(tree)) {
      diagnostics.reject(
          path,
          tree,
          "expected " + schema.expected() + ", found " + YamlValueDescriptions.describe(tree),
          "use " + schema.expected());
    }
    return Optional.empty();
  }

  private Optional<YamlNode> normalizeRestricted(
      KeyPath path, Restricted restricted, YamlNode.Scalar scalar) {
    Optional<YamlNode> text = scalars.normalize(path, ScalarType.TEXT, scalar);
    Optional<Rule> rule =
        text.flatMap(interpolated -> new ComposeNode(path, interpolated).text())
            .flatMap(restricted::ruleFor);
    rule.ifPresent(found -> report(path, scalar.position(), found));
    return rule.isPresent() ? Optional.empty() : text;
  }

  private YamlNode normalizeFixedKeys(KeyPath path, FixedKeys fixedKeys, Mapping mapping) {
    Map<String, Entry> normalized = new LinkedHashMap<>();
    for (Entry entry : mapping.entries()) {
      ValueSchema schema = fixedKeys.keys().get(entry.key());
      if (schema != null) {
        normalize(path.key(entry.key()), schema, entry.value())
            .ifPresentOrElse(
                value -> normalized.put(entry.key(), with(entry, value)),
                () -> markInvalid(path.key(entry.key()), schema, entry));
      } else if (!entry.key().startsWith("x-") && !isUnfinishedMerge(mapping, entry)) {
        handleUnsupportedKey(path, fixedKeys, mapping, entry);
      }
    }
    return new Mapping(mapping.position(), normalized, mapping.extent());
  }

  /** The reader has stopped at this key, and has reported why. */
  private static boolean isUnfinishedMerge(Mapping mapping, Entry entry) {
    return mapping.extent() == Extent.TRUNCATED && entry.key().equals("<<");
  }

  /** A mapping key without a value counts as an empty mapping, not as an error. */
  private void markInvalid(KeyPath path, ValueSchema schema, Entry entry) {
    if (schema instanceof ScalarType || !YamlValueDescriptions.isNull(entry.value())) {
      diagnostics.markInvalid(path);
    }
  }

  private void handleUnsupportedKey(
      KeyPath path, FixedKeys fixedKeys, Mapping mapping, Entry entry) {
    Optional.ofNullable(fixedKeys.rules().get(entry.key()))
        .ifPresentOrElse(
            rule -> report(path.key(entry.key()), entry.position(), rule),
            () -> rejectUnknownKey(path, fixedKeys, mapping, entry));
  }

  private void report(KeyPath path, SourcePosition position, Rule rule) {
    switch (rule) {
      case Ignored(var reason, var remedy) -> {
        diagnostics.markIgnored(path);
        diagnostics.warn(path, position, path.last() + " has no effect: " + reason, remedy);
      }
      case Dropped() -> diagnostics.markIgnored(path);
      case Rejected(var message, var remedy) -> diagnostics.reject(path, position, message, remedy);
    }
  }

  private void rejectUnknownKey(KeyPath path, FixedKeys fixedKeys, Mapping mapping, Entry entry) {
    List<String> absent =
        fixedKeys.keys().keySet().stream().filter(key -> mapping.entry(key).isEmpty()).toList();
    Optional<String> suggestion = diagnostics.problems().suggest(entry.key(), absent);
    suggestion.ifPresent(key -> diagnostics.markInvalid(path.key(key)));
    diagnostics.reject(
        path.key(entry.key()),
        entry.position(),
        "unknown key " + quoted(entry.key()),
        suggestion
            .map(SpellingSuggester::didYouMean)
            .orElseGet(() -> "valid keys: " + String.join(", ", fixedKeys.keys().keySet())));
  }

  private YamlNode normalizeAnyKeys(KeyPath path, ValueSchema.AnyKeys anyKeys, Mapping mapping) {
    Map<String, Entry> normalized = new LinkedHashMap<>();
    for (Entry entry : mapping.entries()) {
      normalizeEntry(path.key(entry.key()), anyKeys.value(), entry)
          .ifPresent(value -> normalized.put(entry.key(), with(entry, value)));
    }
    return new Mapping(mapping.position(), normalized, mapping.extent());
  }

  /**
   * Under user-defined keys, a key without a value is meaningful: it defines an empty object or
   * inherits a variable.
   */
  private Optional<YamlNode> normalizeEntry(KeyPath path, ValueSchema schema, Entry entry) {
    if (schema instanceof FixedKeys && YamlValueDescriptions.isNull(entry.value())) {
      return Optional.of(new Mapping(entry.position(), Map.of(), Extent.COMPLETE));
    }
    return schema == ScalarType.ENV_VALUE && YamlValueDescriptions.isNull(entry.value())
        ? scalars.inherited(path, entry)
        : normalize(path, schema, entry.value());
  }

  private YamlNode normalizeList(
      KeyPath path, ValueSchema.ListOf items, YamlNode.Sequence sequence) {
    List<YamlNode> normalized = new ArrayList<>();
    for (int i = 0; i < sequence.items().size(); i++) {
      normalize(path.item(i), items.item(), sequence.items().get(i)).ifPresent(normalized::add);
    }
    return new YamlNode.Sequence(
        sequence.position(),
        ComposeSchema.COMMANDS.contains(path.last()) ? normalized : withoutDuplicates(normalized),
        sequence.extent());
  }

  /** Docker rejects duplicates in most lists. The last one stays, because later entries win. */
  private static List<YamlNode> withoutDuplicates(List<YamlNode> items) {
    Set<String> seen = new HashSet<>();
    List<YamlNode> unique = new ArrayList<>();
    for (YamlNode item : items.reversed()) {
      if (!(item instanceof YamlNode.Scalar scalar) || seen.add(scalar.text())) {
        unique.add(item);
      }
    }
    return unique.reversed();
  }

  private static Entry with(Entry entry, YamlNode value) {
    return new Entry(entry.key(), entry.position(), value);
  }
}
