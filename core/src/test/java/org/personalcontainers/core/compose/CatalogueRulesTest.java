package org.personalcontainers.core.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.core.compose.ingress.HaproxyRouteParser;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.StackName;

/** Checks every catalogue stack against the rules in stacks/README.md. */
class CatalogueRulesTest {
  /** Services without a health check, and the reason. */
  private static final Map<String, String> NO_HEALTH_CHECK =
      Map.ofEntries(
          Map.entry("core/portainer", "a check cannot be tested without the image"),
          Map.entry("core/portainer-agent", "the image has only the agent"),
          Map.entry("core/traefik", "each check would start a second Traefik process"),
          Map.entry("httpd/httpd", "the image has no HTTP client"),
          Map.entry("logging/victorialogs", "the image has only the server"),
          Map.entry("whoami/whoami", "the image has only the server"));

  /** Services without a memory limit, and the reason. */
  private static final Map<String, String> NO_MEMORY_LIMIT =
      Map.of("core/traefik", "reaching a limit under load would interrupt every website");

  static List<String> stacks() {
    return StackCatalogue.names();
  }

  /** A few stacks also need an address, an account or a device. */
  private static boolean mayBeRequired(StackSetting setting) {
    return setting.kind() == StackSetting.Kind.DOMAIN
        || Set.of(
                "WIREGUARD_ENDPOINT",
                "TUNNEL_TOKEN",
                "TAILSCALE_AUTH_KEY",
                "TAILSCALE_ROUTES",
                "ZIGBEE_DEVICE",
                "MQTT_PASSWORD")
            .contains(setting.name().value());
  }

  private static String sample(StackSetting setting) {
    return setting.name().value().endsWith("_DEVICE") ? "/dev/ttyACM0" : "example.org";
  }

  private static String text(String name) {
    return new String(StackCatalogue.find(name).orElseThrow(), UTF_8);
  }

  private static Optional<YamlNode> child(YamlNode node, String... path) {
    Optional<YamlNode> found = Optional.of(node);
    for (String key : path) {
      found =
          found.flatMap(parent ->
              parent instanceof YamlNode.Mapping mapping
                  ? mapping.entry(key).map(YamlNode.Entry::value)
                  : Optional.empty());
    }
    return found;
  }

  /** Returns the services as written, including optional ones. */
  private static Collection<YamlNode.Entry> services(String name) {
    return ((YamlNode.Mapping) child(ComposeYaml.tree(text(name)), "services").orElseThrow())
        .entries();
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void rendersWithOnlyDomainAndWithoutWarnings(String name) {
    Map<String, String> domains = new TreeMap<>();
    ComposeYaml.settings(text(name), VariableValues.NONE).stream()
        .filter(setting -> mayBeRequired(setting))
        .forEach(setting -> domains.put(setting.name().value(), sample(setting)));
    ComposeParseResult result = ComposeYaml.parse(name, text(name), VariableValues.plain(domains));
    var parsed = assertInstanceOf(ComposeParseResult.Parsed.class, result, result::toString);
    assertEquals(List.of(), parsed.notices());
    assertEquals(Set.of(), parsed.file().localBindSources(), "use configs for companion files");

    Map<LocalFilePath, byte[]> files = new TreeMap<>();
    for (RequiredFile required : parsed.file().requiredFiles()) {
      StackCatalogue.file(name, required.path())
          .ifPresent(bytes -> files.put(required.path(), bytes));
    }
    RenderResult rendered = ComposeYaml.render(parsed.file(), new StackName(name), files);
    assertInstanceOf(RenderResult.Ready.class, rendered, rendered::toString);
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void haproxySupportsEveryRoute(String name) {
    Map<String, String> values = new TreeMap<>();
    for (StackSetting setting : ComposeYaml.settings(text(name), VariableValues.NONE)) {
      values.put(setting.name() + "_BCRYPT", "$2y$08$" + "a".repeat(53));
      if (mayBeRequired(setting)) {
        values.put(setting.name().value(), sample(setting));
      }
    }
    ComposeParseResult result = ComposeYaml.parse(name, text(name), VariableValues.plain(values));
    assertInstanceOf(ComposeParseResult.Parsed.class, result).file().services().values().stream()
        .map(service -> service.metadata().deployLabels())
        .filter(labels -> "true".equals(labels.get("traefik.enable")))
        .forEach(labels -> assertNotEquals(List.of(), HaproxyRouteParser.parse(labels)));
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void everyImageTagIsSettingWithExactVersion(String name) {
    VariableValues defaults = ComposeYaml.withDefaults(text(name), VariableValues.NONE);
    for (YamlNode.Entry service : services(name)) {
      String image = ((YamlNode.Scalar) child(service.value(), "image").orElseThrow()).text();
      Matcher tag = Pattern.compile(":v?\\$\\{(\\w+_VERSION)}").matcher(image);
      assertTrue(tag.find(), image);
      String version = defaults.find(new VariableName(tag.group(1))).orElseThrow().reveal();
      // PostgreSQL's versions have two parts.
      String exact = image.startsWith("postgres:") ? "\\d+\\.\\d+" : "v?\\d+\\.\\d+\\.\\d+.*";
      // Immich tags its database with the versions of its extensions.
      assertTrue(
          version.matches(exact) || image.contains("immich-app/postgres"),
          image + " is " + version);
    }
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void everyServiceHasHealthCheckAndMemoryLimitUnlessExempt(String name) {
    for (YamlNode.Entry service : services(name)) {
      String id = name + "/" + service.key();
      assertEquals(
          !NO_HEALTH_CHECK.containsKey(id),
          child(service.value(), "healthcheck", "test").isPresent(),
          "health check of " + id);
      assertEquals(
          !NO_MEMORY_LIMIT.containsKey(id),
          child(service.value(), "deploy", "resources", "limits", "memory").isPresent(),
          "memory limit of " + id);
    }
  }

  @ParameterizedTest
  @MethodSource("stacks")
  void documentsStackAndEverySetting(String name) throws IOException {
    String readme = StackCatalogue.readme(name);
    assertTrue(readme.startsWith("# " + name + ": "), "the heading is # NAME: DESCRIPTION");
    assertTrue(StackCatalogue.description(name).length() <= 68, "the list fits into 80 columns");
    assertTrue(
        Files.readString(Path.of("../stacks/README.md")).contains("(" + name + "/README.md)"));
    for (StackSetting setting : ComposeYaml.settings(text(name), VariableValues.NONE)) {
      assertTrue(!setting.isPrompted() || !setting.question().isEmpty(), setting::toString);
      assertTrue(readme.contains("| `" + setting.name() + "` |"), setting.name().value());
    }
  }
}
