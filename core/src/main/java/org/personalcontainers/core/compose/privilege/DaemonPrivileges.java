package org.personalcontainers.core.compose.privilege;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.compose.yaml.ComposeRenderer;

/**
 * Finds the settings with which a stack could crash or starve the Docker daemon and the other
 * programs of a node. It is a part of {@link ComposePrivileges}.
 */
final class DaemonPrivileges {
  /** The other drivers make the Docker daemon connect to an address or socket of the host. */
  private static final Set<String> SAFE_LOG_DRIVERS =
      Set.of("json-file", "local", "journald", "none");

  /** The daemon allocates memory by some of these numbers. */
  private static final Map<String, String> SAFE_LOG_OPTIONS =
      Map.of(
          "max-file", "[1-9][0-9]?|100",
          "max-size", "(?i)-1|[0-9.]{1,12} ?[kmg]?i?b?",
          "max-buffer-size", "(?i)[0-9]{1,4}ki?b?|[12]?[0-9]mi?b?",
          "compress", "(?i)true|false",
          "mode", "blocking|non-blocking",
          "tag", ".{0,200}",
          "labels", ".{0,200}",
          "env", ".{0,200}");

  /** With these, a process can take the CPU from every other program. */
  private static final Set<String> PRIORITY_LIMITS = Set.of("rtprio", "nice");

  /**
   * A template that only inserts a field or a text. Docker expands templates inside the daemon,
   * which a loop could block or crash. The text has no character at which a list item is split.
   */
  private static final Pattern SIMPLE_TEMPLATE =
      Pattern.compile(
          "\\{\\{-? *(\\.[\\w.]+|(index +\\.[\\w.]+ +)?(\"[^\"\\\\=:]*\"|`[^`=:]*`)) *-?}}");

  /** The functions that the content of a config or secret can call too. They do not recurse. */
  private static final Pattern CONTENT_FUNCTION =
      Pattern.compile("(\\{\\{-? *)(?:secret|config|env) +(?=\")");

  private static final int MAX_TEMPLATES = 50;

  /** The daemon lists all objects of a kind in one response, and volumes outlive their stack. */
  private static final int MAX_LABEL_CHARACTERS = 2_000;

  private DaemonPrivileges() {}

  /** Checks the labels of the file's volumes, networks, configs and secrets. */
  static Stream<String> ofObjects(ComposeNode root) {
    return Stream.of("volumes", "networks", "configs", "secrets")
        .flatMap(section -> root.children(section).stream())
        .filter(object -> object.child("labels").filter(DaemonPrivileges::canBeLarge).isPresent())
        .map(object ->
            "the labels of %s have a template or more than %d characters"
                .formatted(object.path().last(), MAX_LABEL_CHARACTERS));
  }

  private static boolean canBeLarge(ComposeNode labels) {
    return labels.texts().anyMatch(text -> text.contains("{{"))
        || labels.texts().mapToLong(String::length).sum() > MAX_LABEL_CHARACTERS;
  }

  static Stream<String> of(ComposeNode root, ComposeNode node, ComposeService service) {
    List<String> found = new ArrayList<>(templates(root, node, service));
    node.textAt("logging", "driver")
        .filter(driver -> !SAFE_LOG_DRIVERS.contains(driver))
        .ifPresent(driver -> found.add("logging: driver " + driver + " runs on the host"));
    ComposeLabels.of(node.descendant("logging", "options"))
        .forEach((name, value) -> {
          if (!value.matches(SAFE_LOG_OPTIONS.getOrDefault(name, "(?!)"))) {
            found.add("logging: option " + name + " is not allowed, or its value is too large");
          }
        });
    node.children("ulimits").stream()
        .map(limit -> limit.path().last())
        .filter(name -> !name.matches("[a-z]+") || PRIORITY_LIMITS.contains(name))
        .forEach(name -> found.add("ulimits: " + name + " can raise its priority on the node"));
    if (node.textAt("oom_score_adj").orElse("0").startsWith("-")) {
      found.add("oom_score_adj: with a negative value, the kernel kills other programs first");
    }
    return found.stream();
  }

  /** Checks the configs and secrets that have a {@code template_driver}. */
  static Stream<String> of(RenderedStack rendered) {
    return Stream.of(rendered.configs(), rendered.secrets())
        .flatMap(objects -> objects.entrySet().stream())
        .filter(object -> !hasSimpleTemplates(object.getValue()))
        .map(object -> templateProblem("template_driver of " + object.getKey()));
  }

  private static List<String> templates(
      ComposeNode root, ComposeNode node, ComposeService service) {
    Stream<ComposeNode> volumes =
        ComposeRenderer.volumes(service).stream()
            .sorted()
            .flatMap(key -> root.descendant("volumes", key.value()).stream());
    return Stream.concat(
            Stream.of("environment", "hostname", "volumes", "logging")
                .flatMap(key -> node.child(key).stream()),
            volumes)
        .filter(setting -> !hasSimpleTemplates(setting.texts().toList()))
        .map(setting -> templateProblem(setting.path().last()))
        .toList();
  }

  private static String templateProblem(String setting) {
    return "%s: a template can only insert a value, as {{.Task.Slot}} does, and at most %d times"
        .formatted(setting, MAX_TEMPLATES);
  }

  private static boolean hasSimpleTemplates(SwarmConfigOrSecret object) {
    if (object.templateDriver().isEmpty()) {
      return true;
    }
    // The content of a large file is stored apart from the revision, so it cannot be checked.
    if (object.compressed().filter(large -> large.text().isEmpty()).isPresent()) {
      return false;
    }
    String content = new String(Base64.getDecoder().decode(object.base64()), ISO_8859_1);
    return hasSimpleTemplates(List.of(CONTENT_FUNCTION.matcher(content).replaceAll("$1")));
  }

  private static boolean hasSimpleTemplates(List<String> texts) {
    return texts.stream().flatMap(text -> SIMPLE_TEMPLATE.matcher(text).results()).count()
            <= MAX_TEMPLATES
        && texts.stream()
            .noneMatch(text -> SIMPLE_TEMPLATE.matcher(text).replaceAll("x").contains("{{"));
  }
}
