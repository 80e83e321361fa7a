package org.personalcontainers.core.spec.tree;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.spec.tree.YamlNode.Scalar;

/** Builds a mapping or a list from parser events. */
sealed interface YamlNodeBuilder {
  void add(YamlNode node, ParseContext context);

  /**
   * Marks the node as cut short by a syntax error, so that absent keys are not reported as missing.
   */
  void truncate();

  YamlNode build();

  /**
   * A plain scalar continues across lines, so before a syntax error it may have absorbed unrelated
   * text.
   */
  private static YamlNode asTruncated(YamlNode last) {
    boolean spansLines =
        last instanceof Scalar scalar
            && scalar.style() == YamlNode.Style.PLAIN
            && scalar.text().contains(" ");
    return spansLines ? new YamlNode.Invalid(last.position()) : last;
  }

  /** Returns the path of the next value. */
  KeyPath nextPath();

  final class SequenceBuilder implements YamlNodeBuilder {
    private final KeyPath path;
    private final SourcePosition position;
    private final List<YamlNode> items = new ArrayList<>();
    private Extent extent = Extent.COMPLETE;

    SequenceBuilder(KeyPath path, SourcePosition position) {
      this.path = path;
      this.position = position;
    }

    @Override
    public void add(YamlNode node, ParseContext context) {
      items.add(node);
    }

    @Override
    public void truncate() {
      extent = Extent.TRUNCATED;
      if (!items.isEmpty()) {
        items.set(items.size() - 1, YamlNodeBuilder.asTruncated(items.getLast()));
      }
    }

    @Override
    public YamlNode build() {
      return new YamlNode.Sequence(position, items, extent);
    }

    @Override
    public KeyPath nextPath() {
      return path.item(items.size());
    }
  }

  final class MappingBuilder implements YamlNodeBuilder {
    private final KeyPath path;
    private final SourcePosition position;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<YamlNode.Mapping> merged = new ArrayList<>();
    private Optional<YamlNode> key = Optional.empty();
    private int lastKeyLine;
    private String lastKey = "";
    private boolean hasInvalidKey;
    private Extent extent = Extent.COMPLETE;

    MappingBuilder(KeyPath path, SourcePosition position) {
      this.path = path;
      this.position = position;
    }

    @Override
    public void add(YamlNode node, ParseContext context) {
      if (key.isEmpty()) {
        key = Optional.of(node);
        lastKeyLine = node.position().line();
      } else {
        add(key.get(), node, context);
        key = Optional.empty();
      }
    }

    private void add(YamlNode keyNode, YamlNode value, ParseContext context) {
      switch (keyNode) {
        case Scalar scalar -> add(scalar, value, context);
        case YamlNode.Invalid _ -> {}
        case YamlNode.Mapping _, YamlNode.Sequence _ -> rejectKey(keyNode, context);
      }
    }

    private void rejectKey(YamlNode keyNode, ParseContext context) {
      hasInvalidKey = true;
      context.add(
          path,
          keyNode.position(),
          "expected a key, found " + (keyNode instanceof YamlNode.Mapping ? "{" : "["),
          "use key: value, and quote strings that start with { or [");
    }

    private void add(Scalar scalar, YamlNode value, ParseContext context) {
      Entry first = entries.get(scalar.text());
      if (first != null) {
        context.add(
            path.key(scalar.text()),
            scalar.position(),
            "duplicate key %s, first defined on line %s"
                .formatted(quoted(scalar.text()), first.position().line()),
            "remove one of them");
      } else if (scalar.text().equals("<<") && scalar.style() == YamlNode.Style.PLAIN) {
        addMergeKey(scalar.position(), value, context);
      } else {
        lastKey = scalar.text();
        entries.put(scalar.text(), new Entry(scalar.text(), scalar.position(), value));
      }
    }

    private void addMergeKey(SourcePosition mergePosition, YamlNode value, ParseContext context) {
      if (context.fileType().aliases() == YamlFileType.Aliases.EXPANDED) {
        merge(value, context);
      } else {
        context.add(
            path,
            mergePosition,
            "merge keys (\"<<\") are not supported",
            "repeat the keys where they are needed");
      }
    }

    private void merge(YamlNode value, ParseContext context) {
      switch (value) {
        case YamlNode.Mapping mapping -> merged.add(mapping);
        case YamlNode.Sequence sequence -> sequence.items().forEach(item -> merge(item, context));
        case Scalar scalar ->
            context.add(
                path,
                scalar.position(),
                "\"<<\" requires a mapping, found " + YamlValueDescriptions.describe(scalar),
                "use <<: *NAME, where &NAME is the anchor of a mapping");
        case YamlNode.Invalid _ -> {}
      }
    }

    /** Returns the 1-based line of the last key, or 0 if there is none. */
    int lastKeyLine() {
      return lastKeyLine;
    }

    @Override
    public void truncate() {
      extent = Extent.TRUNCATED;
      entries.computeIfPresent(
          lastKey,
          (_, entry) ->
              new Entry(entry.key(), entry.position(), YamlNodeBuilder.asTruncated(entry.value())));
      if (key.isPresent() && key.get() instanceof Scalar scalar) {
        YamlNode value = new YamlNode.Invalid(scalar.position());
        entries.putIfAbsent(scalar.text(), new Entry(scalar.text(), scalar.position(), value));
      }
      key = Optional.empty();
    }

    /**
     * A mapping with only invalid keys, such as a template's double braces, was not meant as a
     * mapping.
     */
    @Override
    public YamlNode build() {
      boolean invalid = hasInvalidKey && entries.isEmpty();
      return invalid ? new YamlNode.Invalid(position) : mapping();
    }

    YamlNode.Mapping mapping() {
      Map<String, Entry> all = new LinkedHashMap<>(entries);
      merged.forEach(source -> source.byKey().forEach(all::putIfAbsent));
      return new YamlNode.Mapping(position, all, extent);
    }

    @Override
    public KeyPath nextPath() {
      return key.isPresent() && key.get() instanceof Scalar scalar ? path.key(scalar.text()) : path;
    }
  }
}
