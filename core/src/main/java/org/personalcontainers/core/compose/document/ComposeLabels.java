package org.personalcontainers.core.compose.document;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.tree.KeyPath;

/** Reads labels in mapping syntax ({@code a: b}) or list syntax ({@code - a=b}). */
public final class ComposeLabels {
  private ComposeLabels() {}

  public static SortedMap<String, String> of(Optional<ComposeNode> node) {
    SortedMap<String, String> labels = new TreeMap<>();
    node.map(ComposeNode::entries)
        .orElse(List.of())
        .forEach(entry ->
            new ComposeNode(KeyPath.ROOT, entry.value())
                .text()
                .ifPresent(text -> labels.put(entry.key(), text)));
    node.map(ComposeNode::items).orElse(List.of()).stream()
        .flatMap(item -> item.text().stream())
        .forEach(text -> add(labels, text));
    return labels;
  }

  /** Returns the node of the label with the given name, for reporting its position. */
  public static ComposeNode find(ComposeNode labels, String name) {
    return labels
        .child(name)
        .or(() ->
            labels.items().stream()
                .filter(item -> item.text().orElse("").startsWith(name + "="))
                .findFirst())
        .orElse(labels);
  }

  private static void add(SortedMap<String, String> labels, String text) {
    int equalsSign = text.indexOf('=');
    labels.put(
        equalsSign < 0 ? text : text.substring(0, equalsSign),
        equalsSign < 0 ? "" : text.substring(equalsSign + 1));
  }
}
