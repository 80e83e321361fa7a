package org.personalcontainers.core.spec.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.personalcontainers.core.value.IpAddress;

/**
 * Each folder contains a cluster.yml and the expected output. After an intended change, {@code
 * -Dgolden=write} regenerates the output; review it before committing. {@code -Dcase=NAME} runs one
 * folder.
 */
class ClusterYamlGoldenTest {
  private static final Path CASES = Path.of("src/test/resources/cluster-yml");
  private static final Map<String, IpAddress> NAMES =
      Map.of("pi1.local", new IpAddress("192.168.1.11"), "pi4", new IpAddress("127.0.1.1"));

  @TestFactory
  List<DynamicTest> reportsAllProblemsOfInvalidFiles() throws IOException {
    return selected("bad").map(folder -> test(folder, "problems.txt")).toList();
  }

  @TestFactory
  List<DynamicTest> printsValidFilesWithAllDefaults() throws IOException {
    return selected("good").map(folder -> test(folder, "printed.yml")).toList();
  }

  @Test
  void hasEnoughCases() throws IOException {
    assertTrue(cases("bad").count() >= 40);
    assertTrue(cases("good").count() >= 10);
  }

  @Test
  void selectedCaseExists() throws IOException {
    assertTrue(selected("bad").findAny().isPresent() || selected("good").findAny().isPresent());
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

  private static DynamicTest test(Path folder, String expected) {
    return DynamicTest.dynamicTest(
        folder.getFileName().toString(), () -> compare(folder, folder.resolve(expected)));
  }

  private static void compare(Path folder, Path golden) throws IOException {
    byte[] bytes = Files.readAllBytes(folder.resolve("cluster.yml"));
    ClusterSpecResult result =
        ClusterYaml.parse("cluster.yml", bytes, ClusterYamlGoldenTest::addressOf);
    String expectedKind = golden.endsWith("printed.yml") ? "Valid" : "Invalid";
    assertEquals(expectedKind, result.getClass().getSimpleName(), () -> format(result));
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(golden, format(result));
    }
    assertEquals(Files.readString(golden), format(result));
  }

  private static Optional<IpAddress> addressOf(String hostName) {
    return Optional.ofNullable(NAMES.get(hostName));
  }

  private static String format(ClusterSpecResult result) {
    return switch (result) {
      case ClusterSpecResult.Valid valid -> ClusterYaml.print(valid.spec(), valid.origins());
      case ClusterSpecResult.Invalid invalid ->
          invalid.problems().stream().map(problem -> problem + "\n").collect(Collectors.joining());
    };
  }
}
