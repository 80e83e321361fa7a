package org.personalcontainers.cli.output;

import java.io.PrintStream;
import java.util.List;
import java.util.SequencedMap;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;

/** Prints an ordered set of named values as a table, JSON or YAML. */
public record KeyValueOutput(SequencedMap<String, String> byName) {
  public void print(PrintStream out, OutputFormat format) {
    switch (format) {
      case TABLE -> table().print(out);
      case JSON -> out.print(JsonText.pretty(JsonValue.of(byName)));
      case YAML -> out.print(YamlOutputPrinter.format(JsonValue.of(byName)));
    }
  }

  private TextTable table() {
    return new TextTable(
        byName.entrySet().stream()
            .map(field -> List.of(field.getKey(), field.getValue()))
            .toList());
  }
}
