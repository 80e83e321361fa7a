package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.value.StackName;

/** Any compose file must be parsed or rejected quickly. */
class ComposeResourceLimitsTest {
  private static final int MAX_CHARACTERS = SanitizedSource.MAX_CHARACTERS;
  private static final Duration MAX_CPU_TIME = Duration.ofSeconds(5);
  private static final VariableValues VALUES =
      VariableValues.plain(Map.of("A", "a".repeat(10_000)));

  @Test
  void rejectsOversizedFileQuickly() {
    String text = "services: {web: {image: nginx}}\n" + "# x\n".repeat(1_300_000);
    long nanos = cpuNanosToParse(text);
    assertTrue(nanos < Duration.ofSeconds(1).toNanos(), () -> "took " + nanos);
  }

  @Test
  void readsLongTraefikRuleQuickly() {
    String label = "traefik.http.routers.a.rule";
    for (String rule :
        List.of(
            "Host(`" + ".".repeat(500_000) + "a`)",
            "Host(`a" + ".".repeat(500_000) + "a`)",
            "a".repeat(500_000))) {
      assertTimeoutPreemptively(
          Duration.ofSeconds(20),
          () -> {
            TraefikLabels.hosts(Map.of(label, rule));
            TraefikLabels.privilege(label, rule);
          });
    }
  }

  /** Measures CPU time, because wall-clock time is unreliable on a busy machine. */
  @ParameterizedTest
  @MethodSource("bombs")
  void handlesPathologicalInputQuickly(String name, String text) {
    long nanos =
        assertTimeoutPreemptively(Duration.ofMinutes(3), () -> cpuNanosToParse(text), name);
    assertTrue(nanos < MAX_CPU_TIME.toNanos(), () -> name + " took " + Duration.ofNanos(nanos));
  }

  @Test
  void rejectsTooManyDeployLabels() {
    String text = service("deploy: {labels: {" + repeat(5_000, i -> "k" + i + ": v, ") + "}}");

    var result = (ComposeParseResult.Invalid) ComposeYaml.parse("compose.yml", text, VALUES);

    assertTrue(result.problems().toString().contains("deploy labels in all"), result::toString);
  }

  private static long cpuNanosToParse(String text) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadCpuTime();
    switch (ComposeYaml.parse("compose.yml", text, VALUES)) {
      case ComposeParseResult.Invalid(var problems) -> assertFalse(problems.isEmpty());
      case ComposeParseResult.Parsed(var file, _) ->
          ComposeYaml.render(file, new StackName("blog"), Map.of());
    }
    return threads.getCurrentThreadCpuTime() - before;
  }

  static Stream<Arguments> bombs() {
    return Stream.of(
        bomb("variables that are missing", service("command: '" + "${B}".repeat(200_000) + "'")),
        bomb(
            "different variables that are missing",
            service("command: '" + repeat(80_000, i -> "${B" + i + "}") + "'")),
        bomb("variables that grow", service("command: '" + "$A".repeat(400_000) + "'")),
        bomb("nested variables", service("command: '" + "${B:-".repeat(200_000) + "'")),
        bomb("dollar signs", service("command: '" + "$".repeat(1_000_000) + "'")),
        bomb("values", service("command: [" + "'$$', ".repeat(160_000) + "]")),
        bomb("ports", service("ports: [" + repeat(60_000, i -> "'" + (i + 1) + ":1', ") + "]")),
        bomb(
            "unused volumes",
            "services: {"
                + repeat(1_000, i -> "s" + i + ": {image: a}, ")
                + "}\nvolumes: {"
                + repeat(3_900, i -> "v" + i + ": {}, ")
                + "}"),
        bomb("one port", service("ports: [" + "'80:80', ".repeat(100_000) + "]")),
        bomb(
            "networks",
            service("networks: [" + repeat(50_000, i -> "n" + i + ", ") + "]")
                + "networks: {"
                + repeat(50_000, i -> "n" + i + ", ")
                + "}"),
        bomb(
            "unknown networks", service("networks: [" + repeat(90_000, i -> "n" + i + ", ") + "]")),
        bomb("unknown keys", "services: {" + repeat(60_000, i -> "s" + i + ": {k: 1}, ") + "}"),
        bomb("keys", service("labels: {" + repeat(90_000, i -> "k" + i + ": , ") + "}")),
        bomb("ignored keys", "services: {" + repeat(50_000, i -> "s" + i + ": {ipc: a}, ") + "}"),
        bomb(
            "an image",
            service("hostname: " + "a-".repeat(400_000)).replace("nginx", "a-".repeat(20_000))),
        bomb(
            "aliases of text",
            "x-a: &a '"
                + "$A".repeat(40)
                + "'\n"
                + service("command: [" + "*a, ".repeat(200_000) + "]")),
        bomb(
            "merges",
            "x-a: &a {"
                + repeat(1_000, i -> "k" + i + ": 1, ")
                + "}\n"
                + service("labels: {<<: [" + "*a, ".repeat(200_000) + "]}")),
        bomb("a deep merge", "x-a: &a {<<: " + "{<<: ".repeat(100_000)));
  }

  private static Arguments bomb(String name, String text) {
    assertTrue(text.length() <= MAX_CHARACTERS, name);
    return Arguments.of(name, text);
  }

  private static String service(String key) {
    return "services:\n  web:\n    image: nginx\n    " + key + "\n";
  }

  private static String repeat(int count, IntFunction<String> piece) {
    return IntStream.range(0, count).mapToObj(piece).collect(Collectors.joining());
  }
}
