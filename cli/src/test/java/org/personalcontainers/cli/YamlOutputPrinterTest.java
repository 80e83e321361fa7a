package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.output.YamlOutputPrinter;
import org.personalcontainers.core.json.JsonValue;
import org.yaml.snakeyaml.Yaml;

final class YamlOutputPrinterTest {
  @Test
  void keepsTypesAndEscapesControlCharacters() {
    List<Object> values =
        List.of(1, "1", true, "no", "2026-01-31T12:00:00Z", "a\nb", "\u001b[2J\u009b\r", "é 🙂");
    String yaml = YamlOutputPrinter.format(JsonValue.of(values));
    assertEquals(values, new Yaml().load(yaml));
    assertTrue(yaml.replace("\n", "").chars().noneMatch(Character::isISOControl), yaml);
  }

  @Test
  void indentsListsAndUsesNoAliases() {
    assertEquals(
        "a:\n  - b: 1\n  - []\n  - []\n",
        YamlOutputPrinter.format(
            JsonValue.of(Map.of("a", List.of(Map.of("b", 1), List.of(), List.of())))));
  }
}
