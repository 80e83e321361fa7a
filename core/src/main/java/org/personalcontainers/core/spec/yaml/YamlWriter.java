package org.personalcontainers.core.spec.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ValueOrigin;
import org.personalcontainers.core.spec.tree.YamlScalars;

/** Writes indented YAML, with the origins of values as aligned comments. */
final class YamlWriter {
  private static final int MAX_COMMENT_COLUMN = 44;

  private final Function<KeyPath, Optional<ValueOrigin>> origins;
  private final List<Line> lines = new ArrayList<>();
  private KeyPath path = KeyPath.ROOT;

  YamlWriter(Function<KeyPath, Optional<ValueOrigin>> origins) {
    this.origins = origins;
  }

  void value(String key, String text) {
    line(key, " " + text, origins.apply(path.key(key)));
  }

  void mapping(String key, Runnable content) {
    line(key, "", Optional.empty());
    KeyPath outer = path;
    path = path.key(key);
    content.run();
    path = outer;
  }

  private void line(String key, String text, Optional<ValueOrigin> origin) {
    String indentation = "  ".repeat(path.segments().size());
    lines.add(new Line(indentation + YamlScalars.format(key) + ":" + text, origin));
  }

  String text() {
    int width =
        Math.min(
            MAX_COMMENT_COLUMN,
            lines.stream().mapToInt(line -> line.text().length()).max().orElse(0));
    StringBuilder text = new StringBuilder();
    lines.forEach(line -> text.append(line.format(width)).append('\n'));
    return text.toString();
  }

  private record Line(String text, Optional<ValueOrigin> origin) {
    String format(int width) {
      return origin
          .map(source -> text + " ".repeat(Math.max(0, width - text.length())) + "  # " + source)
          .orElse(text);
    }
  }
}
