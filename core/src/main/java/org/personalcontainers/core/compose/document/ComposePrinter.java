package org.personalcontainers.core.compose.document;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlScalars;

/**
 * Prints a normalized tree as YAML. Dollar signs are doubled, because Docker interpolates the file
 * again.
 */
public final class ComposePrinter {
  private ComposePrinter() {}

  public static String print(YamlNode.Mapping tree) {
    return String.join("\n", mapping(tree)) + "\n";
  }

  /** Prints a tree whose variables have not been replaced, so its dollar signs stay as they are. */
  public static String printSource(YamlNode.Mapping tree) {
    return print(
        YamlTreeEdits.mapScalars(
            tree,
            it ->
                it.style() == YamlNode.Style.PLAIN && !it.text().contains("\n")
                    ? it
                    : new YamlNode.Scalar(
                        it.position(), YamlScalars.format(it.text()), YamlNode.Style.PLAIN)));
  }

  private static List<String> mapping(YamlNode.Mapping mapping) {
    if (mapping.entries().isEmpty()) {
      return List.of("{}");
    }
    return mapping.entries().stream().flatMap(ComposePrinter::entry).toList();
  }

  private static Stream<String> entry(Entry entry) {
    String key = YamlScalars.format(entry.key()) + ":";
    return switch (entry.value()) {
      case YamlNode.Scalar scalar -> Stream.of(key + " " + scalar(scalar));
      case YamlNode.Mapping mapping when !mapping.entries().isEmpty() ->
          indented(key, mapping(mapping));
      case YamlNode.Sequence sequence when !sequence.items().isEmpty() ->
          indented(key, items(sequence));
      case YamlNode.Mapping _ -> Stream.of(key + " {}");
      case YamlNode.Sequence _ -> Stream.of(key + " []");
      case YamlNode.Invalid _ -> Stream.of();
    };
  }

  private static Stream<String> indented(String key, List<String> lines) {
    return Stream.concat(Stream.of(key), lines.stream().map(line -> "  " + line));
  }

  private static List<String> items(YamlNode.Sequence sequence) {
    List<String> lines = new ArrayList<>();
    for (YamlNode item : sequence.items()) {
      List<String> inner = lines(item);
      for (int i = 0; i < inner.size(); i++) {
        lines.add((i == 0 ? "- " : "  ") + inner.get(i));
      }
    }
    return lines;
  }

  private static List<String> lines(YamlNode tree) {
    return switch (tree) {
      case YamlNode.Scalar scalar -> List.of(scalar(scalar));
      case YamlNode.Mapping mapping -> mapping(mapping);
      case YamlNode.Sequence sequence when sequence.items().isEmpty() -> List.of("[]");
      case YamlNode.Sequence sequence -> items(sequence);
      case YamlNode.Invalid _ -> List.of();
    };
  }

  private static String scalar(YamlNode.Scalar scalar) {
    return scalar.style() == YamlNode.Style.PLAIN
        ? scalar.text()
        : YamlScalars.format(scalar.text().replace("$", "$$"));
  }
}
