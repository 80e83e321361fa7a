package org.personalcontainers.core.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.StackName;

class StackCatalogueTest {
  private static final Path STACKS = Path.of("../stacks");

  @Test
  void listsEveryStackInDirectory() throws IOException {
    try (Stream<Path> stacks = Files.list(STACKS)) {
      List<String> names =
          stacks
              .filter(Files::isDirectory)
              .map(path -> path.getFileName().toString())
              .sorted()
              .toList();
      assertEquals(names, StackCatalogue.names());
    }
  }

  private static String labels(String env) throws IOException {
    EnvParseResult values = EnvFileParser.parse("env", env.getBytes(UTF_8), VariableValues.NONE);
    byte[] core = StackCatalogue.find("core").orElseThrow();
    return values instanceof EnvParseResult.Parsed(VariableValues parsedValues)
            && ComposeYaml.parse("core", core, parsedValues)
                instanceof ComposeParseResult.Parsed(var file, var notices)
        ? file.services().firstEntry().getValue().metadata().deployLabels() + "" + notices
        : "invalid";
  }

  @Test
  void enablesDashboardOnlyWithDomainAndLogin() throws IOException {
    String login = "me:$2y$10$" + "a".repeat(53);
    String both = labels("DOMAIN=example.org\nDASHBOARD_AUTH='" + login + "'\n");
    for (String part :
        List.of("traefik.enable=true", "Host(`admin.example.org`)", "users=" + login + ",")) {
      assertTrue(both.contains(part), both);
    }
    for (String env : List.of("", "DOMAIN=example.org", "DASHBOARD_AUTH='" + login + "'")) {
      assertTrue(labels(env).contains("traefik.enable=,"), labels(env));
    }
  }

  private static ComposeFile core(Map<String, String> values) throws IOException {
    byte[] core = StackCatalogue.find("core").orElseThrow();
    ComposeParseResult result = ComposeYaml.parse("core", core, VariableValues.plain(values));
    return assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString).file();
  }

  /** Traefik's default of one minute is too short for pushing an image. */
  @Test
  void ingressAllowsLongRequests() throws IOException {
    String traefik = core(Map.of()).document().toString();
    assertTrue(traefik.contains("websecure.transport.respondingTimeouts.readTimeout=1h"), traefik);
  }

  /** Grafana's documented minimum is 512 MB. */
  @Test
  void grafanaMemoryLimitIsSettingWithDefaultAboveMinimum() {
    assertEquals("768M", grafanaMemoryLimit(Map.of("DOMAIN", "example.org")));
    assertEquals("1G", grafanaMemoryLimit(Map.of("DOMAIN", "example.org", "GRAFANA_MEMORY", "1G")));
  }

  private static String grafanaMemoryLimit(Map<String, String> values) {
    byte[] text = StackCatalogue.find("monitoring").orElseThrow();
    ComposeParseResult result = ComposeYaml.parse("a", text, VariableValues.plain(values));
    return assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString)
        .file()
        .deploySetting(new ServiceName("grafana"), "resources", "limits", "memory")
        .orElseThrow();
  }

  @Test
  void postgresCreatesItsNetworkUnlessOneIsGiven() {
    byte[] text = StackCatalogue.find("postgres").orElseThrow();
    for (String network : List.of("", "shared")) {
      var parsed =
          (ComposeParseResult.Parsed)
              ComposeYaml.parse(
                  "a", text, VariableValues.plain(Map.of("POSTGRES_NETWORK", network)));
      assertEquals(
          network.isEmpty() ? Set.of("postgres_clients") : Set.of(),
          ComposeYaml.networks(parsed.file(), new StackName("postgres")).keySet());
    }
  }

  @Test
  void dashboardPromptShowsUserFromClusterSpec() {
    String text = new String(StackCatalogue.find("core").orElseThrow(), UTF_8);
    VariableValues specValues = VariableValues.plain(Map.of("DASHBOARD_USER", "admin"));
    String settings = ComposeYaml.settings(text, specValues).toString();
    assertTrue(
        settings.contains("(cluster.yml suggests admin; leave empty to disable it)"), settings);
  }

  @Test
  void includesPortainerOnlyWithDomainAndPassword() throws IOException {
    Map<String, String> domain = Map.of("DOMAIN", "example.org");
    Map<String, String> password = Map.of("PORTAINER_PASSWORD", "planted");
    for (Map<String, String> values : List.of(Map.<String, String>of(), domain, password)) {
      ComposeFile file = core(values);
      assertEquals(Set.of(new ServiceName("traefik")), file.services().keySet());
      assertEquals(Set.of(), file.secrets().keySet());
    }
    ComposeFile withPortainer =
        core(Map.of("DOMAIN", "example.org", "PORTAINER_PASSWORD", "planted"));
    ComposeService portainer =
        requireNonNull(withPortainer.services().get(new ServiceName("portainer")));
    assertTrue(
        portainer.metadata().deployLabels().containsValue("Host(`portainer.example.org`)"),
        () -> portainer.metadata().toString());
    assertEquals(List.of(), portainer.resources().ports());
    assertFalse(
        withPortainer.document().toString().contains("planted"),
        "the password appears in the document");
  }
}
