package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.StackName;

class DatabaseDefaultsTest {
  private static final ServiceName DB = new ServiceName("db");

  private static RenderedStack render(String services) {
    var parsed =
        assertInstanceOf(
            ComposeParseResult.Parsed.class,
            ComposeYaml.parse("compose.yml", "services: {" + services + "}", VariableValues.NONE));
    return assertInstanceOf(
            RenderResult.Ready.class,
            ComposeYaml.render(parsed.file(), new StackName("shop"), Map.of()))
        .stack();
  }

  private static ComposeFile rendered(String services) {
    return ComposeYaml.parse(render(services)).orElseThrow();
  }

  private static ComposeNode healthcheck(String settings) {
    return ComposeNode.root(rendered("db: {image: postgres, healthcheck: " + settings + "}"))
        .descendant("services", "db", "healthcheck")
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          image: 'postgres:9.6'                                                   | true
          image: ghcr.io/immich-app/postgres, healthcheck: {disable: false}        | true
          image: postgres, command: 'postgres -c port=5433'                       | true
          image: mariadb, command: [--skip-name-resolve]                          | true
          image: own, labels: {org.personalcontainers.backup.database: mongodb}   | true
          image: postgres, command: [psql, -f, /migrate.sql]                      | false
          image: postgres, entrypoint: /dump.sh                                   | false
          image: postgres, healthcheck: {disable: true}                           | false
          image: postgres, healthcheck: {test: [NONE]}                            | false
          image: redis                                                            | false
          """)
  void checksOnlyServersForConnections(String service, boolean expected) {
    assertEquals(expected, DatabaseDefaults.isDatabase(rendered("db: {" + service + "}"), DB));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {test: 'check $$USER'}              | sh,-c,check $USER
          {test: [CMD-SHELL, 'check $$USER']} | sh,-c,check $USER
          {test: [CMD, check, 'a b']}         | check,a b
          """)
  void runsTheUsersCheckAfterTheAddedOne(String settings, String expected) {
    assertEquals(
        List.of(expected.split(",")),
        healthcheck(settings).itemsAt("test").stream()
            .skip(DatabaseDefaults.CHECK_WORDS)
            .map(word -> word.text().orElseThrow())
            .toList());
  }

  @Test
  void replacesOnlyTheStartPeriodOfTheUsersSettings() {
    ComposeNode check = healthcheck("{test: check, interval: 5s, retries: 2, start_period: 10s}");

    assertEquals(Optional.of("5s"), check.textAt("interval"));
    assertEquals(Optional.of("2"), check.textAt("retries"));
    assertEquals(Optional.of("8760h"), check.textAt("start_period"));
  }

  @Test
  void onlyPostgresqlGetsTheWrapper() {
    assertEquals(1, render("a: {image: postgres}, b: {image: postgis/postgis}").configs().size());
    assertEquals(0, render("db: {image: mariadb}").configs().size());
  }

  @Test
  void delaysRestartsOnlyOfServicesThatNeedAnother() {
    ComposeFile file =
        rendered(
            "db: {image: mariadb}, web: {image: shop},"
                + " own: {image: shop, deploy: {restart_policy: {delay: 1s}}}");

    assertEquals(
        List.of("0s", "1s", "3s"),
        file.services().keySet().stream()
            .map(name -> file.deploySetting(name, "restart_policy", "delay").orElseThrow())
            .toList());
  }

  @Test
  void serviceThatTheDatabaseNeedsDoesNotWaitForIt() {
    var dependencies =
        ServiceDependencies.of(
            rendered(
                "db: {image: postgres, depends_on: [a]}, a: {image: x, depends_on: [b]}, b: {image: x}"));

    assertEquals(Set.of(DB, new ServiceName("a")), dependencies.keySet());
    assertEquals(1, Objects.requireNonNull(dependencies.get(new ServiceName("a"))).size());
  }

  @Test
  void dockerGetsNoDependencies() {
    ComposeFile file = rendered("db: {image: x}, web: {image: x, depends_on: [db]}");

    assertFalse(ComposeYaml.withoutServices(file, Set.of(DB)).contains(ServiceDependencies.KEY));
  }
}
