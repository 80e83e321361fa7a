package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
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
import org.personalcontainers.core.compose.EnvParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RenderResult;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.tree.FileProblem;

/** Fuzzes the compose file and env file parsers. */
class ComposeFuzzTest {
  private static final Path CASES = Path.of("src/test/resources/compose");
  private static final byte[] EMPTY = {};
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

  /** Every accepted file must render, and the result must parse again. */
  private static void assertRenders(ComposeFile file) {
    String text = render(file);
    if (ComposeYaml.parse("rendered.yml", text, VariableValues.NONE)
        instanceof ComposeParseResult.Invalid(var problems)) {
      throw new AssertionError(problems + "\n" + text);
    }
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
