package org.personalcontainers.cli.cluster;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ValueOrigins;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.yaml.snakeyaml.Yaml;

/** Prints a cluster spec with all defaults, and the origin of each value. */
record ResolvedSpecPrinter(ClusterSpec spec, ValueOrigins origins) {
  void print(PrintStream out, OutputFormat format) {
    switch (format) {
      case TABLE -> table().print(out);
      case JSON -> out.print(JsonText.pretty(data()));
      case YAML -> out.print(ClusterYaml.print(spec, origins));
    }
  }

  private TextTable table() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("PATH", "VALUE", "SOURCE"));
    addLeaves(KeyPath.ROOT, specData(), rows);
    return new TextTable(rows);
  }

  private void addLeaves(KeyPath path, Object value, List<List<String>> rows) {
    switch (value) {
      case Map<?, ?> fields when !fields.isEmpty() ->
          fields.forEach((name, field) -> addLeaves(path.key(name.toString()), field, rows));
      case List<?> items when !items.isEmpty() -> {
        for (int index = 0; index < items.size(); index++) {
          addLeaves(path.item(index), items.get(index), rows);
        }
      }
      default -> rows.add(List.of(path.toString(), value.toString(), origin(path)));
    }
  }

  private String origin(KeyPath path) {
    return origins.of(path).map(Object::toString).orElse("");
  }

  private JsonValue data() {
    SequencedMap<String, String> originsByPath = new LinkedHashMap<>();
    origins
        .byPath()
        .forEach((path, origin) -> originsByPath.put(path.toString(), origin.toString()));
    SequencedMap<String, Object> all = new LinkedHashMap<>();
    all.put("spec", specData());
    all.put("origins", originsByPath);
    return JsonValue.of(all);
  }

  /** Parses the printed YAML, so that all output formats show the same data. */
  private Object specData() {
    return new Yaml().load(ClusterYaml.print(spec));
  }
}
