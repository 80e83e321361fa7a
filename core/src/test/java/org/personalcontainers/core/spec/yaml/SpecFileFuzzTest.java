package org.personalcontainers.core.spec.yaml;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.spec.tree.FileProblem;

/**
 * Fuzzes cluster.yml and join.yml. The latter can come from a boot partition that is easy to tamper
 * with.
 */
class SpecFileFuzzTest {
  private static final Path CASES = Path.of("src/test/resources/cluster-yml");
  private static final JoinKey KEY =
      JoinKey.of("seventeen bytes!!".getBytes(StandardCharsets.US_ASCII));

  private static void assertDescribed(List<FileProblem> problems) {
    assertFalse(problems.isEmpty());
    problems.forEach(problem -> assertFalse(problem.toString().isBlank()));
  }

  static List<byte[]> clusterFiles() throws IOException {
    List<byte[]> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(CASES)) {
      for (Path file : files.filter(path -> path.endsWith("cluster.yml")).sorted().toList()) {
        all.add(Files.readAllBytes(file));
      }
    }
    return all;
  }

  @DictionaryEntries({
    ": ",
    "- ",
    "\n",
    "\n  ",
    "\t",
    "&a ",
    "*a",
    "<<: *a\n",
    "!!java.lang.Thread ",
    "|\n",
    ">-\n",
    "? ",
    "---\n",
    "...\n",
    "%YAML 1.1\n",
    "{",
    "}",
    "[",
    "]",
    "'",
    "\"",
    "#",
    "~",
    "null",
    "nodes:",
    "labels: {",
    "\u0000",
    "\ufeff",
    "\u2028",
    "[[[[[[[[",
    "{a: {a: {a: "
  })
  @MethodSource("clusterFiles")
  @FuzzTest
  void parsesOrRejectsClusterFiles(byte[] bytes) {
    if (ClusterYaml.parse("cluster.yml", bytes, name -> Optional.empty())
        instanceof ClusterSpecResult.Invalid(var problems)) {
      assertDescribed(problems);
    }
  }

  static Stream<byte[]> joinFiles() {
    return Stream.of(
            "cluster: home\nkey: " + KEY.reveal() + "\nmanagers: [192.168.1.11]\n",
            "cluster: home\nkey: " + KEY.reveal() + "\nmanagers: [pi1.local, 'pi2:7671']\n")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("joinFiles")
  @FuzzTest
  void parsesOrRejectsJoinFiles(byte[] bytes) {
    if (JoinYaml.parse("join.yml", bytes) instanceof JoinFileResult.Invalid(var problems)) {
      assertDescribed(problems);
    }
  }
}
