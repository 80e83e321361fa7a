package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.value.StackName;

/** Fuzzes the compose file and env file parsers. */
class ComposeFuzzTest {
  private static final Path CASES = Path.of("src/test/resources/compose");
  private static final byte[] EMPTY = {};
  private static final VariableValues LARGE =
      VariableValues.plain(Map.of("LARGE", "a".repeat(500_000)));
  private static final VariableValues VALUES =
      VariableValues.plain(
          Map.of("PLAIN", "p", "EMPTY", "", "DOMAIN", "example.org", "RETRIES", "5"));

  private static void assertDescribed(List<FileProblem> problems) {
    assertFalse(problems.isEmpty());
    problems.forEach(problem -> assertFalse(problem.toString().isBlank()));
  }

  private static List<byte[]> cases(String name) throws IOException {
    List<byte[]> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(CASES)) {
      for (Path file : files.filter(path -> path.endsWith(name)).sorted().toList()) {
        all.add(Files.readAllBytes(file));
      }
    }
    return all;
  }

  static List<byte[]> composeFiles() throws IOException {
    return cases("compose.yml");
  }

  @DictionaryEntries({
    ": ",
    "- ",
    "\n",
    "\n  ",
    "\n    ",
    "&a ",
    "*a",
    "<<: *a\n",
    "!reset ",
    "|\n",
    "{",
    "}",
    "[",
    "]",
    "'",
    "\"",
    "#",
    "~",
    "$",
    "$$",
    "${",
    "${PLAIN}",
    "${NONE:-",
    "}",
    ":?",
    ":+",
    "services:",
    "image: nginx",
    "volumes:",
    "external: true",
    "content: ",
    "file: ./a",
    "../",
    "127.0.0.1:",
    "80:80",
    "\u0000",
    "\ufeff",
    "{a: {a: {a: "
  })
  @MethodSource("composeFiles")
  @FuzzTest
  void fuzzesComposeFiles(byte[] bytes) {
    switch (ComposeYaml.parse("compose.yml", bytes, VALUES)) {
      case ComposeParseResult.Invalid(var problems) -> assertDescribed(problems);
      case ComposeParseResult.Parsed(var file, _) -> assertRenders(file);
    }
  }

  /** Each repeats a part that copies something large. See {@link #fuzzesRepeatedParts}. */
  static List<String> repeatedParts() {
    String service = "services:\n  web:\n    image: nginx\n";
    return List.of(
        "x-a: &a «aaaaaaaaaaaaaaaaaaaa»\n" + service + "    command: [«*a, »]\n",
        service + "    environment: [«LARGE, »]\n",
        service + "    command: [«$LARGE, »]\n",
        service + "    user: «aaaaaaaaaaaaaaaaaaaa»\n«  s%: {extends: web}\n»",
        service + "configs: {«c%: {environment: LARGE}, »}\n",
        "networks: {default: {labels: {a: «aaaaaaaaaaaaaaaaaaaa»}}}\nservices:\n«  s%: {image: a}\n»");
  }

  /**
   * The fuzzer's inputs are too short to fill the heap, so each part between « and » is repeated,
   * with its number in place of %.
   */
  @DictionaryEntries({
    "«",
    "»",
    "%",
    "&a ",
    "*a",
    "<<: *a\n",
    "$LARGE",
    "LARGE",
    "extends: ",
    ", ",
    "\n  "
  })
  @MethodSource("repeatedParts")
  @FuzzTest
  void fuzzesRepeatedParts(@NotNull String pattern) {
    StringBuilder text = new StringBuilder();
    String[] parts = pattern.split("[«»]", -1);
    for (int i = 0; i < parts.length; i++) {
      for (int copy = 0; copy < (i % 2 == 0 ? 1 : 4_000) && text.length() < 1 << 20; copy++) {
        text.append(parts[i].replace("%", String.valueOf(copy)));
      }
    }
    if (ComposeYaml.parse("compose.yml", text.toString(), LARGE)
            instanceof ComposeParseResult.Parsed(var file, _)
        && ComposeYaml.render(file, new StackName("blog"), Map.of())
            instanceof RenderResult.Ready(var stack, _, _)) {
      assertTrue(stack.compose().length() < 8 << 20);
    }
  }

  /** Every accepted file must render, and the result must parse again. */
  private static void assertRenders(ComposeFile file) {
    String text = render(file);
    if (ComposeYaml.parse("rendered.yml", text, VariableValues.NONE)
        instanceof ComposeParseResult.Invalid(var problems)) {
      throw new AssertionError(problems + "\n" + text);
    }
    DockerComposeFile.print(RenderedServices.parse(text).orElseThrow().file());
  }

  private static String render(ComposeFile file) {
    Map<LocalFilePath, byte[]> contents =
        file.requiredFiles().stream()
            .map(RequiredFile::path)
            .collect(Collectors.toMap(Function.identity(), _ -> EMPTY));
    return switch (ComposeYaml.render(file, new StackName("blog"), contents)) {
      case RenderResult.Ready(var stack, _, _) -> stack.compose();
      case RenderResult.MissingFiles(var paths) ->
          throw new AssertionError("missing files: " + paths);
      case RenderResult.Invalid(var problems) -> throw new AssertionError(problems);
    };
  }

  static List<byte[]> envFiles() throws IOException {
    List<byte[]> files = cases("values.env");
    files.add("export A = 'b\nc' # d\nB=\"\\n$A\"\n".getBytes(StandardCharsets.UTF_8));
    return files;
  }

  @DictionaryEntries({
    "=", ":", "\n", "'", "\"", "\\", "#", " #", "$", "${", "${A:-", "}", "export ", "A=", "\t",
    "\r", "\\0", "\u0000", "\ufeff"
  })
  @MethodSource("envFiles")
  @FuzzTest
  void fuzzesEnvFiles(byte[] bytes) {
    if (EnvFileParser.parse(".env", bytes, VALUES)
        instanceof EnvParseResult.Invalid(var problems)) {
      assertDescribed(problems);
    }
  }
}
