package org.personalcontainers.cli.output;

import java.io.PrintStream;
import java.util.List;
import org.personalcontainers.core.json.JsonCodec;

/**
 * Prints an API response as tables, or as JSON or YAML with exactly the fields of the API.
 *
 * @param tables the tables to print, separated by empty lines
 */
public record ResponseOutput<T>(JsonCodec<T> codec, T value, List<TextTable> tables) {
  public ResponseOutput {
    tables = List.copyOf(tables);
  }

  public void print(PrintStream out, OutputFormat format) {
    switch (format) {
      case TABLE -> printTables(out);
      case JSON -> out.print(codec.writePretty(value));
      case YAML -> out.print(YamlOutputPrinter.format(codec.toTree(value)));
    }
  }

  /** Prints one response of a stream. YAML documents are preceded by a separator. */
  public void printStreamItem(PrintStream out, OutputFormat format) {
    if (format == OutputFormat.YAML) {
      out.print("---\n");
    }
    print(out, format);
  }

  private void printTables(PrintStream out) {
    String separator = "";
    for (TextTable table : tables) {
      if (!table.rows().isEmpty()) {
        out.print(separator);
        table.print(out);
        separator = "\n";
      }
    }
  }
}
