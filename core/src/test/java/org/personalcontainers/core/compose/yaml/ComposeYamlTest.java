package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.StackName;

class ComposeYamlTest {
  private static final StackName STACK = new StackName("blog");
  private static final String TWO_FILES =
      """
      services: {web: {image: nginx}}
      configs: {a: {file: ./b/a}, b: {file: a}, c: {file: ./a}}
      """;

  private static VariableValues secret(String name, String text) {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>();
    values.put(new VariableName(name), new VariableValue.Secret(text));
    return new VariableValues(values);
  }

  private static ComposeFile parse(String text, VariableValues values) {
    return switch (ComposeYaml.parse("compose.yml", text, values)) {
      case ComposeParseResult.Parsed(var file, _) -> file;
      case ComposeParseResult.Invalid(var problems) -> throw new AssertionError(problems);
    };
  }

  private static byte[] bytes(String content) {
    return content.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void reportsMissingFiles() {
    ComposeFile file = parse(TWO_FILES, VariableValues.NONE);
    Map<LocalFilePath, byte[]> one = Map.of(LocalFilePath.of("b/a"), bytes("x"));
    assertEquals(
        new RenderResult.MissingFiles(List.of(LocalFilePath.of("a"))),
        ComposeYaml.render(file, STACK, one));
    assertEquals(
        new RenderResult.MissingFiles(List.of(LocalFilePath.of("a"), LocalFilePath.of("b/a"))),
        ComposeYaml.render(file, STACK, Map.of()));
  }

  private static boolean hasHealthchecks(String... checks) {
    StringBuilder text = new StringBuilder("services:\n");
    for (int i = 0; i < checks.length; i++) {
      text.append("  s%d: {image: a%s}\n".formatted(i, checks[i]));
    }
    return parse(text.toString(), VariableValues.NONE).hasHealthchecks();
  }

  @Test
  void detectsWhetherAllServicesHaveHealthchecks() {
    String healthcheck = ", healthcheck: {test: [CMD, check]}";
    assertTrue(hasHealthchecks(healthcheck, ", healthcheck: {test: check, interval: 1s}"));
    assertFalse(hasHealthchecks(healthcheck, ""));
    assertFalse(hasHealthchecks(", healthcheck: {test: [NONE]}"));
    assertFalse(hasHealthchecks(", healthcheck: {test: check, disable: true}"));
    assertFalse(hasHealthchecks(", healthcheck: {interval: 1s}"));
  }

  @Test
  void changesConfigNameWithContent() {
    ComposeFile file = parse(TWO_FILES, VariableValues.NONE);
    String before = render(file, "x");
    assertEquals(before, render(file, "x"));
    assertFalse(before.equals(render(file, "y")));
  }

  private static String render(ComposeFile file, String content) {
    Map<LocalFilePath, byte[]> contents =
        Map.of(LocalFilePath.of("a"), bytes(content), LocalFilePath.of("b/a"), bytes("same"));
    return ready(file, contents).stack().compose();
  }

  private static RenderResult.Ready ready(ComposeFile file, Map<LocalFilePath, byte[]> contents) {
    return assertInstanceOf(RenderResult.Ready.class, ComposeYaml.render(file, STACK, contents));
  }

  /** A secret can be interpolated anywhere and can be the invalid value. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "image: $S",
        "ports: ['$S']",
        "ports: ['x$S:80']",
        "volumes: ['../$S:/a']",
        "volumes: ['$S:/a']",
        "volumes: ['a:$S']",
        "env_file: ../$S",
        "networks: [$S]",
        "networks: ['x $S']",
        "restart: $S",
        "tty: $S",
        "stop_grace_period: $S",
        "environment: ['$S']",
        "environment: ['x $S']",
        "hostname: ${NO:?$S}",
        "deploy: {mode: $S}",
        "deploy: {replicas: $S}",
        "deploy: {placement: {constraints: [$S]}}",
        "configs: [{source: $S, mode: $S}]",
        "volumes: [{type: $S, target: $S}]"
      })
  void errorsDoNotRevealSecrets(String key) {
    String text = "services: {web: {image: nginx, %s}}\n".formatted(key);
    switch (ComposeYaml.parse("compose.yml", text, secret("S", "hunter#2"))) {
      case ComposeParseResult.Parsed parsed ->
          assertFalse(parsed.toString().contains("hunter"), parsed::toString);
      case ComposeParseResult.Invalid(var problems) ->
          assertFalse(problems.toString().contains("hunter"), problems::toString);
    }
  }

  @Test
  void toStringDoesNotRevealSecrets() {
    ComposeFile file =
        parse(
            """
            services: {web: {image: nginx, labels: [a=$S], hostname: $S}}
            secrets: {s: {environment: S}}
            configs: {c: {content: "x$S"}}
            """,
            secret("S", "hunter2"));
    RenderResult result = ComposeYaml.render(file, STACK, Map.of());
    assertFalse((file + " " + file.services() + result).contains("hunter"));
    RenderedStack rendered = ready(file, Map.of()).stack();
    assertTrue(rendered.compose().contains("hostname: hunter2"));
    assertFalse(rendered.compose().contains("xhunter2"));
    assertEquals(List.of("xhunter2"), contents(rendered.configs()));
    assertEquals(List.of("hunter2"), contents(rendered.secrets()));
  }

  private static List<String> contents(SortedMap<ContentHashedName, SwarmConfigOrSecret> objects) {
    return objects.values().stream()
        .map(object -> Base64.getDecoder().decode(object.content()))
        .map(content -> new String(content, StandardCharsets.UTF_8))
        .toList();
  }

  /** A service with an unchanged hash needs no update. */
  @Test
  void serviceHashChangesWithItsContent() {
    String text =
        """
        services:
          web: {image: nginx, configs: [a], environment: [X=%s]}
          db: {image: postgres, env_file: e.env}
        configs: {a: {content: %s}}
        """;
    SortedMap<ServiceName, ContentHash> before = services(text.formatted("1", "one"), "E=1");
    assertEquals(before, services(text.formatted("1", "one"), "E=1"));
    assertEquals(Set.of("web"), changed(before, services(text.formatted("2", "one"), "E=1")));
    assertEquals(Set.of("web"), changed(before, services(text.formatted("1", "two"), "E=1")));
    assertEquals(Set.of("db"), changed(before, services(text.formatted("1", "one"), "E='2'")));
    assertEquals(Set.of(), changed(before, services(text.formatted("1", "one"), "# e\nE=1")));
  }

  private static SortedMap<ServiceName, ContentHash> services(String text, String environment) {
    Map<LocalFilePath, byte[]> files = Map.of(LocalFilePath.of("e.env"), bytes(environment));
    return ready(parse(text, VariableValues.NONE), files).services();
  }

  private static Set<String> changed(
      SortedMap<ServiceName, ContentHash> one, SortedMap<ServiceName, ContentHash> other) {
    return one.keySet().stream()
        .filter(service -> !Objects.equals(one.get(service), other.get(service)))
        .map(ServiceName::value)
        .collect(Collectors.toSet());
  }

  /** Otherwise a completed job would run again because another service changed. */
  @Test
  void serviceHashIgnoresUnusedDefinitions() {
    String text =
        """
        services:
          seed: {image: seed}
          web: {image: nginx, networks: [front], volumes: ['pages:/pages']}
          cache: {image: redis, networks: [back], volumes: ['data:/data']}
        networks: {front: {}%s}
        volumes: {pages: {%s}%s}
        """;
    String back = ", back: {}";
    String data = ", data: {}";
    String before = text.replaceAll("  cache.*\n", "").formatted("", "", "");
    String after = text.formatted(back, "", data);
    assertEquals(Set.of(), changed(services(before, ""), services(after, "")));
    String other = text.formatted(back, "driver: other", data);
    assertEquals(Set.of("web"), changed(services(after, ""), services(other, "")));
    String inner = text.formatted(back + ", default: {internal: true}", "", data);
    assertEquals(Set.of("seed"), changed(services(after, ""), services(inner, "")));
  }

  /** Users rotate an external secret by changing its name. */
  @Test
  void serviceHashChangesWithExternalSecretName() {
    String text =
        """
        services: {web: {image: nginx, secrets: [pw]}, db: {image: postgres}}
        secrets: {pw: {external: true, name: %s}}
        """;
    assertEquals(
        Set.of("web"),
        changed(services(text.formatted("v1"), ""), services(text.formatted("v2"), "")));
  }

  /** The label could be copied from docker inspect or set maliciously. */
  @Test
  void overwritesUserSuppliedContentLabel() {
    for (String labels :
        List.of(
            "{org.personalcontainers.content: x}", "['org.personalcontainers.content=x', a=b]")) {
      String text = "services: {web: {image: nginx, deploy: {labels: %s}}}".formatted(labels);
      RenderResult.Ready ready = ready(parse(text, VariableValues.NONE), Map.of());
      String content = ready.services().firstEntry().getValue().value();
      assertTrue(ready.stack().compose().contains(content), ready.stack().compose());
      assertEquals(
          1, ready.stack().compose().split("org.personalcontainers.content", -1).length - 1);
    }
  }

  @Test
  void environmentOverridesEnvFilesAndLaterFileOverridesEarlier() {
    String text = "services: {web: {image: nginx, env_file: [a, b], environment: {X: own}}}";
    Map<LocalFilePath, byte[]> files =
        Map.of(
            LocalFilePath.of("a"),
            bytes("X=a\nB=a\nZ='a b'\n"),
            LocalFilePath.of("b"),
            bytes("B=b\n"));
    String compose = ready(parse(text, VariableValues.NONE), files).stack().compose();
    assertTrue(compose.contains("X: own\n"), compose);
    assertTrue(compose.contains("B: b\n"), compose);
    assertTrue(compose.contains("Z: \"a b\"\n"), compose);
    assertFalse(compose.contains("env_file"), compose);
  }

  @Test
  void rejectsInvalidEnvFile() {
    RenderResult result =
        ComposeYaml.render(
            parse("services: {web: {image: nginx, env_file: a}}", VariableValues.NONE),
            STACK,
            Map.of(LocalFilePath.of("a"), bytes("1X=a")));
    assertInstanceOf(RenderResult.Invalid.class, result);
  }

  @Test
  void usesStartFirstOnlyWithoutExclusiveResources() {
    String text = "services: {web: {image: nginx, %s}}\nvolumes: {data: {}}\n";
    for (String exclusive :
        List.of(
            "volumes: ['data:/d']",
            "volumes: ['/d:/d']",
            "deploy: {mode: global}",
            "deploy: {placement: {max_replicas_per_node: 1}}",
            "ports: [{target: 80, published: 80, mode: host}]",
            "deploy: {update_config: {order: stop-first}}")) {
      String compose =
          ready(parse(text.formatted(exclusive), VariableValues.NONE), Map.of()).stack().compose();
      assertFalse(compose.contains("start-first"), compose);
      assertTrue(compose.contains("failure_action: rollback"), compose);
    }
    String stateless =
        ready(parse(text.formatted("tty: true"), VariableValues.NONE), Map.of()).stack().compose();
    assertTrue(stateless.contains("start-first"), stateless);
    assertTrue(stateless.contains("delay: \"0s\""), stateless);
  }

  @Test
  void rejectsInvalidUtf8() {
    assertInstanceOf(
        ComposeParseResult.Invalid.class,
        ComposeYaml.parse("compose.yml", new byte[] {'a', (byte) 0xff}, VariableValues.NONE));
  }
}
