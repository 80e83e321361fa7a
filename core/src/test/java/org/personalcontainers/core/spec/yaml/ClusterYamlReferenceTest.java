package org.personalcontainers.core.spec.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.tree.ValueOrigin;

/** Checks that the annotated reference file is valid and covers every key. */
class ClusterYamlReferenceTest {
  private static final Path REFERENCE = Path.of("../docs/reference/cluster.yml");

  private static List<String> lines = List.of();

  @BeforeAll
  static void loadReference() throws IOException {
    lines = Files.readAllLines(REFERENCE);
  }

  @Test
  void referenceFileIsValid() {
    ClusterSpecResult result = ClusterYaml.parse("cluster.yml", String.join("\n", lines));
    assertInstanceOf(ClusterSpecResult.Valid.class, result, result::toString);
  }

  @Test
  void minimalExampleIsValid() {
    List<String> example =
        lines.stream()
            .filter(line -> line.startsWith("#     "))
            .map(line -> line.substring("#     ".length()))
            .toList();
    ClusterSpecResult result = ClusterYaml.parse("cluster.yml", String.join("\n", example));
    assertInstanceOf(ClusterSpecResult.Valid.class, result, result::toString);
    assertEquals(3, example.size());
  }

  @ParameterizedTest
  @MethodSource("paths")
  void documentsKey(String path) {
    assertTrue(
        documentedPaths().stream().anyMatch(documented -> documented.matches(pattern(path))),
        "add " + path + " to " + REFERENCE + ", with a comment that gives its type and default");
  }

  /** Also fails if a key is declared but its parser does not read it. */
  @ParameterizedTest
  @MethodSource("paths")
  void readsKey(String path) {
    List<String> explicit =
        parse(String.join("\n", lines)).origins().byPath().entrySet().stream()
            .filter(entry -> entry.getValue() instanceof ValueOrigin.Line)
            .map(entry -> entry.getKey().toString())
            .toList();
    assertTrue(
        explicit.stream().anyMatch(read -> read.matches(pattern(path) + "([.\\[].*)?")),
        () -> path + " is not in " + explicit);
  }

  @Test
  void printsEveryKeySoThatItParsesToTheSameValue() {
    ClusterSpec spec = parse(String.join("\n", lines)).spec();
    String printed = ClusterYaml.print(spec);
    assertEquals(spec, parse(printed).spec());
    known().forEach(key -> assertTrue(printed.contains(key + ":"), key));
  }

  @ParameterizedTest
  @MethodSource("known")
  void rejectsMisspelledKey(String key) {
    String text = String.join("\n", lines).replaceFirst("(?m)^( *)" + key + ":", "$1" + key + "x:");
    ClusterSpecResult.Invalid invalid =
        assertInstanceOf(ClusterSpecResult.Invalid.class, ClusterYaml.parse("cluster.yml", text));
    assertTrue(
        invalid.problems().stream().anyMatch(problem -> problem.message().contains(key + "x")),
        invalid::toString);
  }

  static List<String> paths() {
    return ClusterSpecParser.KEYS.keyPaths();
  }

  static Stream<String> known() {
    return paths().stream().map(path -> path.substring(path.lastIndexOf('.') + 1)).distinct();
  }

  private static String pattern(String path) {
    return path.replace(".", "\\.").replace("NAME", ".+");
  }

  private static ClusterSpecResult.Valid parse(String text) {
    ClusterSpecResult result = ClusterYaml.parse("cluster.yml", text);
    return assertInstanceOf(ClusterSpecResult.Valid.class, result, result::toString);
  }

  /** Returns the keys whose comment gives the type, and either the default or "Required". */
  private static List<String> documentedPaths() {
    List<String> documented = new ArrayList<>();
    List<String> path = new ArrayList<>();
    String comment = "";
    for (String line : lines) {
      String text = line.strip();
      if (text.startsWith("#")) {
        comment += text;
        continue;
      }
      if (text.contains(":")) {
        path.subList(line.indexOf(text) / 2, path.size()).clear();
        path.add(text.substring(0, text.indexOf(':')));
        if (comment.contains("Type: ")
            && (comment.contains("Default: ") || comment.contains("Required"))) {
          documented.add(String.join(".", path));
        }
      }
      comment = "";
    }
    return documented;
  }
}
