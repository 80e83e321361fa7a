package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.value.StackName;

/**
 * Each folder holds a compose file with its values and the expected output: either the rendered
 * file and warnings, or the errors. After an intended change, run with {@code -Dgolden=write} to
 * regenerate the files, and review them before committing. {@code -Dcase=NAME} runs one folder.
 */
class GoldenStacksTest {
  private static final Path CASES = Path.of("src/test/resources/compose");
  private static final StackName STACK = new StackName("blog");

  @TestFactory
  List<DynamicTest> reportsAllErrorsOfInvalidFiles() throws IOException {
    return selected("bad").map(folder -> test(folder, () -> compareProblems(folder))).toList();
  }

  @TestFactory
  List<DynamicTest> rendersValidFiles() throws IOException {
    return selected("good").map(folder -> test(folder, () -> compareRendered(folder))).toList();
  }

  @Test
  void hasEnoughCases() throws IOException {
    assertTrue(cases("bad").count() >= 10);
    assertTrue(cases("good").count() >= 5);
  }

  @Test
  void selectedCaseExists() throws IOException {
    assertTrue(selected("bad").findAny().isPresent() || selected("good").findAny().isPresent());
  }

  private static DynamicTest test(Path folder, Executable executable) {
    return DynamicTest.dynamicTest(folder.getFileName().toString(), executable);
  }

  private static Stream<Path> selected(String kind) throws IOException {
    String only = System.getProperty("case", "");
    return cases(kind)
        .filter(folder -> only.isEmpty() || folder.getFileName().toString().equals(only));
  }

  private static Stream<Path> cases(String kind) throws IOException {
    try (Stream<Path> folders = Files.list(CASES.resolve(kind))) {
      return folders.sorted().toList().stream();
    }
  }

  private static void compareProblems(Path folder) throws IOException {
    switch (parse(folder)) {
      case ComposeParseResult.Invalid(var problems) ->
          compare(folder.resolve("problems.txt"), lines(problems));
      case ComposeParseResult.Parsed parsed ->
          throw new AssertionError("expected errors, but the file was parsed: " + parsed);
    }
  }

  private static void compareRendered(Path folder) throws IOException {
    switch (parse(folder)) {
      case ComposeParseResult.Invalid(var problems) -> throw new AssertionError(lines(problems));
      case ComposeParseResult.Parsed(var file, var notices) -> {
        compare(folder.resolve("summary.txt"), lines(notices) + summarize(file));
        compareRendered(folder, file);
      }
    }
  }

  private static void compareRendered(Path folder, ComposeFile file) throws IOException {
    switch (ComposeYaml.render(file, STACK, contents(folder))) {
      case RenderResult.MissingFiles(var paths) ->
          throw new AssertionError("missing files: " + paths);
      case RenderResult.Invalid(var problems) -> throw new AssertionError(lines(problems));
      case RenderResult.Ready(var stack, _, _) -> {
        String objects =
            describeObjects("config", stack.configs()) + describeObjects("secret", stack.secrets());
        compare(folder.resolve("rendered.yml"), stack.compose() + objects);
        assertRoundTrips(stack.compose());
      }
    }
  }

  private static String describeObjects(
      String kind, SortedMap<ContentHashedName, SwarmConfigOrSecret> objects) {
    return objects.entrySet().stream()
        .map(entry -> "# " + kind + " " + entry.getKey() + " " + entry.getValue().templateDriver())
        .map(line -> line.replaceAll("Optional(.empty)?", "").strip() + "\n")
        .collect(Collectors.joining());
  }

  /** The rendered file must contain no ignored keys and no variables. */
  private static void assertRoundTrips(String text) {
    switch (ComposeYaml.parse("rendered.yml", text, VariableValues.NONE)) {
      case ComposeParseResult.Invalid(var problems) -> throw new AssertionError(lines(problems));
      case ComposeParseResult.Parsed(var file, var notices) -> {
        assertTrue(
            notices.stream()
                .allMatch(
                    notice -> notice.message().matches(".*(Traefik|restart_policy|volume).*")),
            notices::toString);
        assertEquals(text, ComposeYaml.withImages(file, Map.of()));
      }
    }
  }

  private static ComposeParseResult parse(Path folder) throws IOException {
    VariableValues values =
        VariableValues.merge(values(folder, "set.env"), values(folder, "values.env"));
    return ComposeYaml.parse(
        "compose.yml", Files.readAllBytes(folder.resolve("compose.yml")), values);
  }

  private static VariableValues values(Path folder, String name) throws IOException {
    Path file = folder.resolve(name);
    if (!Files.exists(file)) {
      return VariableValues.NONE;
    }
    return switch (EnvFileParser.parse(name, Files.readAllBytes(file), VariableValues.NONE)) {
      case EnvParseResult.Parsed(var values) -> values;
      case EnvParseResult.Invalid(var problems) -> throw new AssertionError(lines(problems));
    };
  }

  private static Map<LocalFilePath, byte[]> contents(Path folder) throws IOException {
    Map<LocalFilePath, byte[]> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(
            LocalFilePath.of(folder.relativize(file).toString()), Files.readAllBytes(file));
      }
    }
    return contents;
  }

  private static String summarize(ComposeFile file) {
    String services =
        file.services().values().stream()
            .map(service ->
                "%s: %s %s %s %s\n"
                    .formatted(
                        service.name(),
                        service.image(),
                        service.resources(),
                        service.references(),
                        service.metadata()))
            .collect(Collectors.joining());
    return services
        + file.requiredFiles().stream()
            .map(required -> "requires " + required.path() + " as " + required.use() + "\n")
            .collect(Collectors.joining());
  }

  private static String lines(List<FileProblem> problems) {
    return problems.stream().map(problem -> problem + "\n").collect(Collectors.joining());
  }

  private static void compare(Path golden, String actual) throws IOException {
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(golden, actual);
    }
    assertEquals(Files.readString(golden), actual);
  }
}
