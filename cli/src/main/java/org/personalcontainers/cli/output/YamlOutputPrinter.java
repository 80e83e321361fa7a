package org.personalcontainers.cli.output;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.json.JsonValue;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Formats JSON data as YAML. */
public final class YamlOutputPrinter {
  private YamlOutputPrinter() {}

  public static String format(JsonValue json) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setIndicatorIndent(2);
    options.setIndentWithIndicator(true);
    options.setSplitLines(false);
    options.setDereferenceAliases(true);
    options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
    return new Yaml(options).dump(toJava(json));
  }

  private static @Nullable Object toJava(JsonValue json) {
    return switch (json) {
      case JsonValue.Text(String text) -> text;
      case JsonValue.Int(long number) -> number;
      case JsonValue.Decimal(String number) -> new BigDecimal(number);
      case JsonValue.Bool(boolean bool) -> bool;
      case JsonValue.Null _ -> null;
      case JsonValue.Items(var items) -> items.stream().map(YamlOutputPrinter::toJava).toList();
      case JsonValue.Fields(var fields) -> {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        fields.forEach((name, field) -> map.put(name, toJava(field)));
        yield map;
      }
    };
  }
}
