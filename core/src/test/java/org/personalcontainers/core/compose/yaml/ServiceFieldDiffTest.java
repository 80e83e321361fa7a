package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ServiceFieldChange;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.StackName;

class ServiceFieldDiffTest {
  private static final String SETTINGS = "x-settings: {PIN: {type: secret}, LEVEL: {type: text}}\n";
  private static final VariableValues VALUES =
      VariableValues.plain(Map.of("PIN", "2", "LEVEL", "debug", "DSN", "db1", "TAG", "v7"));

  /** Renders a stack whose service has these keys. */
  private static ServiceFieldDiff.Version version(String keys, String rest) {
    String text = "services: {web: {" + keys + "}}\n" + SETTINGS + rest;
    var parsed =
        assertInstanceOf(ComposeParseResult.Parsed.class, ComposeYaml.parse("f", text, VALUES));
    Map<LocalFilePath, byte[]> files =
        Map.of(new LocalFilePath("a.env"), "URL=db1\n".getBytes(StandardCharsets.UTF_8));
    var ready =
        assertInstanceOf(
            RenderResult.Ready.class,
            ComposeYaml.render(parsed.file(), new StackName("shop"), files));
    return new ServiceFieldDiff.Version(
        RenderedServices.parse(ready.stack().compose()).orElseThrow(), text, VALUES);
  }

  private static List<String> changes(String before, String after) {
    return changes(version(before, ""), version(after, ""));
  }

  private static List<String> changes(
      ServiceFieldDiff.Version before, ServiceFieldDiff.Version after) {
    return new ServiceFieldDiff(before, after)
        .of(new ServiceName("web")).stream().map(ServiceFieldDiffTest::describe).toList();
  }

  private static String describe(ServiceFieldChange change) {
    return "%s %s %s > %s%s"
        .formatted(
            change.kind(),
            change.field(),
            change.before().orElse("-"),
            change.after().orElse("-"),
            change.masked() ? " masked" : "");
  }

  @Test
  void listsAddedChangedAndRemovedFields() {
    assertEquals(
        List.of(
            "REMOVE cap_add CHOWN > -",
            "CHANGE command serve -a > serve -b",
            "ADD deploy.replicas - > 2",
            "REMOVE environment.A 1 > -",
            "CHANGE image a:1 > a:2",
            "CHANGE ports[80] 8080:80 > 8081:80",
            "REMOVE volumes[/a] /opt/docker/a:/a > -",
            "ADD volumes[/b] - > /opt/docker/b:/b:ro"),
        changes(
            "image: 'a:1', command: [serve, -a], environment: {A: 1}, ports: ['8080:80'],"
                + " volumes: ['/opt/docker/a:/a'], cap_add: [CHOWN, KILL]",
            "image: 'a:2', command: [serve, -b], deploy: {replicas: 2}, ports: ['8081:80'],"
                + " volumes: ['/opt/docker/b:/b:ro'], cap_add: [KILL]"));
  }

  @Test
  void ignoresSyntaxAndOrder() {
    assertEquals(
        List.of(),
        changes(
            version(
                "image: a, environment: {A: 1, B: 2}, dns: [1.1.1.1, 8.8.8.8], networks: [n]",
                "networks: {n: {}}"),
            version(
                "image: a, environment: [B=2, A=1], dns: [8.8.8.8, 1.1.1.1], networks: {n: {}}",
                "networks: {n: {}}")));
  }

  @Test
  void addingMountRemovesNoSetting() {
    assertEquals(
        List.of(
            "CHANGE deploy.update_config.order start-first > stop-first",
            "ADD volumes[/a] - > /opt/docker/a:/a"),
        changes("image: a", "image: a, volumes: ['/opt/docker/a:/a']"));
  }

  @Test
  void showsChangedContentOfConfig() {
    List<String> changes =
        changes(
            version("image: a, configs: [c]", "configs: {c: {content: one}}"),
            version("image: a, configs: [c]", "configs: {c: {content: two}}"));
    assertEquals(
        List.of("CHANGE configs[c] c (name=NAME) > c (name=NAME)"),
        changes.stream().map(line -> line.replaceAll("shop[^)]+", "NAME")).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "environment: {DB_PASSWORD: x}",
        "environment: {URL: 'postgres://me:x@db/shop'}",
        "environment: {A: 'x${PIN}'}",
        "environment: [PIN]",
        "environment: {A: '${DSN}'}",
        "env_file: a.env",
        "command: [serve, '${PIN}']",
        "command: [redis, --requirepass, x]",
        "deploy: {replicas: '${PIN}'}",
        "labels: {traefik.http.middlewares.a.basicauth.users: 'me:hash'}",
        "logging: {options: {splunk-token: x}}"
      })
  void masksValuesThatMayBeSecret(String keys) {
    for (List<String> changes :
        List.of(
            changes("image: a", "image: a, " + keys), changes("image: a, " + keys, "image: a"))) {
      assertEquals(
          List.of("- > - masked"), changes.stream().map(line -> line.split(" ", 3)[2]).toList());
    }
  }

  @Test
  void masksBothValuesIfOneIsSecret() {
    assertEquals(
        List.of("CHANGE environment.URL - > - masked"),
        changes("image: a, env_file: a.env", "image: a, environment: {URL: db2}"));
  }

  @Test
  void showsOrdinaryValuesNextToSecrets() {
    String secret = "command: '${PIN}', ";
    assertEquals(
        List.of(
            "ADD deploy.replicas - > 2", "ADD environment.L - > debug", "CHANGE image a > a:v7"),
        changes(
            secret + "image: a",
            secret + "image: 'a:${TAG}', deploy: {replicas: 2}, environment: {L: '${LEVEL}'}"));
  }
}
