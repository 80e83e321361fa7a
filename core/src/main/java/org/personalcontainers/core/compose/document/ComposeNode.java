package org.personalcontainers.core.compose.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Style;

/** A node of a normalized compose file, with its path. */
public record ComposeNode(KeyPath path, YamlNode tree) {
  public static ComposeNode root(ComposeFile file) {
    return new ComposeNode(KeyPath.ROOT, file.document());
  }

  public Optional<ComposeNode> child(String key) {
    return tree instanceof YamlNode.Mapping mapping
        ? mapping.entry(key).map(entry -> new ComposeNode(path.key(key), entry.value()))
        : Optional.empty();
  }

  /** Returns the values of the mapping under the key. */
  public List<ComposeNode> children(String key) {
    return child(key).stream()
        .flatMap(node -> node.entries().stream().flatMap(entry -> node.child(entry.key()).stream()))
        .toList();
  }

  /** Follows a path of keys. */
  public Optional<ComposeNode> descendant(String... keys) {
    Optional<ComposeNode> node = Optional.of(this);
    for (String key : keys) {
      node = node.flatMap(parent -> parent.child(key));
    }
    return node;
  }

  /**
   * Returns whether a syntax error truncated this mapping. Its keys must then not be reported as
   * missing.
   */
  public boolean isTruncated() {
    return tree instanceof YamlNode.Mapping mapping
        && mapping.extent() == YamlNode.Extent.TRUNCATED;
  }

  public Optional<YamlNode.Scalar> scalar() {
    return tree instanceof YamlNode.Scalar scalar ? Optional.of(scalar) : Optional.empty();
  }

  public Optional<String> text() {
    return scalar().map(YamlNode.Scalar::text);
  }

  public boolean hasText(String text) {
    return text().filter(text::equals).isPresent();
  }

  public Optional<String> textAt(String... keys) {
    return descendant(keys).flatMap(ComposeNode::text);
  }

  public List<ComposeNode> itemsAt(String... keys) {
    return descendant(keys).map(ComposeNode::items).orElse(List.of());
  }

  /** Returns whether this definition refers to a resource that the stack does not create. */
  public boolean isExternal() {
    return child("external").filter(external -> !external.hasText("false")).isPresent();
  }

  /** Returns the items of a list. A single scalar counts as a list of one item. */
  public List<ComposeNode> items() {
    if (!(tree instanceof YamlNode.Sequence sequence)) {
      return tree instanceof YamlNode.Scalar ? List.of(this) : List.of();
    }
    List<ComposeNode> items = new ArrayList<>();
    for (int i = 0; i < sequence.items().size(); i++) {
      items.add(new ComposeNode(path.item(i), sequence.items().get(i)));
    }
    return items;
  }

  /** Returns all keys and scalars at any depth. */
  public Stream<String> texts() {
    return scalars().flatMap(node -> node.text().stream());
  }

  /** Returns all keys and scalars at any depth, each as a scalar with its path. */
  public Stream<ComposeNode> scalars() {
    return switch (tree) {
      case YamlNode.Scalar _ -> Stream.of(this);
      case YamlNode.Sequence _ -> items().stream().flatMap(ComposeNode::scalars);
      case YamlNode.Mapping mapping ->
          mapping.entries().stream()
              .flatMap(entry ->
                  Stream.concat(
                      Stream.of(name(entry)),
                      new ComposeNode(path.key(entry.key()), entry.value()).scalars()));
      case YamlNode.Invalid _ -> Stream.empty();
    };
  }

  public List<Entry> entries() {
    return tree instanceof YamlNode.Mapping mapping ? List.copyOf(mapping.entries()) : List.of();
  }

  /** Returns the scalar items of a list, or the keys of a mapping. */
  public List<ComposeNode> names() {
    return tree instanceof YamlNode.Mapping
        ? entries().stream().map(this::name).toList()
        : items().stream().filter(item -> item.scalar().isPresent()).toList();
  }

  private ComposeNode name(Entry entry) {
    return new ComposeNode(
        path.key(entry.key()), new YamlNode.Scalar(entry.position(), entry.key(), Style.QUOTED));
  }
}
