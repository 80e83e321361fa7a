package org.personalcontainers.manager.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.SwarmNode;

/**
 * Finds the services whose constraints allow only one node, such as a database with local files.
 *
 * @param node the node's swarm entries; there are several if it has rejoined
 * @param others the other active nodes
 */
record PinnedServices(List<SwarmNode> node, List<SwarmNode> others) {
  private static final Pattern CONSTRAINT = Pattern.compile("\\s*(\\S+?)\\s*([!=]=)\\s*(.*?)\\s*");
  private static final String LABEL = "node.labels.";

  PinnedServices {
    node = List.copyOf(node);
    others = List.copyOf(others);
  }

  List<ServiceName> in(RenderedStack stack) {
    return switch (ComposeYaml.parse("stack", stack.compose(), VariableValues.NONE)) {
      case ComposeParseResult.Parsed(ComposeFile file, var _) ->
          file.services().values().stream()
              .filter(this::isPinned)
              .map(ComposeService::name)
              .toList();
      // A file rendered by an older version may no longer parse. The stack keeps running.
      case ComposeParseResult.Invalid _ -> List.of();
    };
  }

  private boolean isPinned(ComposeService service) {
    List<String> constraints = service.metadata().constraints();
    return node.stream().anyMatch(member -> canRun(member, constraints))
        && others.stream().noneMatch(member -> canRun(member, constraints));
  }

  private static boolean canRun(SwarmNode member, List<String> constraints) {
    return constraints.stream()
        .map(CONSTRAINT::matcher)
        .filter(Matcher::matches)
        .allMatch(constraint -> satisfies(member, constraint));
  }

  /**
   * A constraint on an attribute that is unknown here, such as the architecture, counts as
   * satisfied.
   */
  private static boolean satisfies(SwarmNode member, Matcher constraint) {
    boolean expected = constraint.group(2).equals("==");
    return attributeEquals(member, constraint.group(1), constraint.group(3)).orElse(expected)
        == expected;
  }

  private static Optional<Boolean> attributeEquals(
      SwarmNode member, String attribute, String value) {
    return switch (attribute) {
      case "node.id" -> Optional.of(member.id().value().equalsIgnoreCase(value));
      case "node.hostname" ->
          Optional.of(member.hostname().value().equals(NodeName.withoutDomain(value)));
      case "node.role" -> Optional.of(member.role().name().equalsIgnoreCase(value));
      default ->
          attribute.startsWith(LABEL)
              ? Optional.of(
                  label(member, attribute.substring(LABEL.length())).equalsIgnoreCase(value))
              : Optional.empty();
    };
  }

  /** A missing label counts as empty. */
  private static String label(SwarmNode member, String name) {
    return member.labels().entrySet().stream()
        .filter(label -> label.getKey().value().equals(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }
}
