package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;

/**
 * No key of the Compose Specification is reported as unknown. The list omits the keys below those
 * that are ignored or rejected as a whole, such as build.
 */
class ComposeSpecificationKeysTest {
  private static final Path KEYS = Path.of("src/test/resources/compose/keys.txt");

  @Test
  void recognizesEveryKey() throws IOException {
    List<String> paths =
        Files.readAllLines(KEYS).stream().filter(line -> !line.startsWith("#")).toList();
    assertTrue(paths.size() > 200, "the key list is incomplete");
    assertEquals(List.of(), paths.stream().filter(path -> !isRecognized(path)).toList());
  }

  @Test
  void detectsUnknownKeys() {
    List<String> paths = List.of("nope", "services.*.ports[].nope", "services.*.image.nope");
    assertEquals(List.of(), paths.stream().filter(path -> isRecognized(path)).toList());
  }

  /** Parses a file that has only this key. Errors about its value do not count. */
  private static boolean isRecognized(String path) {
    List<String> keys = List.of(path.replace("*", "name").split("\\.", -1));
    String text = "1";
    for (String key : keys.reversed()) {
      text =
          "{" + key.replace("[]", "") + ": " + (key.endsWith("[]") ? "[" + text + "]" : text) + "}";
    }
    return !(ComposeYaml.parse("compose.yml", text, VariableValues.NONE)
            instanceof ComposeParseResult.Invalid(var problems))
        || problems.stream()
            .noneMatch(problem ->
                problem.message().startsWith("unknown key")
                    || problem.message().matches("expected .*, found a mapping"));
  }
}
