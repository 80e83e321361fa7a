package org.personalcontainers.core.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.NodeName;

/** Evaluates swarm's placement constraints, such as {@code node.labels.disk == ssd}. */
public record PlacementConstraints(List<String> constraints) {
  public static final String ARCHITECTURE = "node.platform.arch";

  private static final Pattern CONSTRAINT = Pattern.compile("\\s*(\\S+?)\\s*([!=]=)\\s*(.*?)\\s*");
  private static final String LABEL = "node.labels.";

  public PlacementConstraints {
    constraints = List.copyOf(constraints);
  }

  /** A constraint on an attribute that is unknown here, such as an engine label, is satisfied. */
  public boolean allow(SwarmNode node) {
    return parsed()
        .allMatch(constraint -> {
          boolean expected = constraint.group(2).equals("==");
          return attributeEquals(node, constraint).orElse(expected) == expected;
        });
  }

  /** Returns whether every constraint is on an attribute that is known here. */
  public boolean areDecidable(SwarmNode node) {
    return parsed().allMatch(constraint -> attributeEquals(node, constraint).isPresent());
  }

  /** Omits the constraints that make a service follow its devices, its LAN and its NAS shares. */
  public PlacementConstraints withoutNodeResources() {
    return new PlacementConstraints(
        constraints.stream().filter(it -> !NodeResourceLabels.areIn(it)).toList());
  }

  private Stream<Matcher> parsed() {
    return constraints.stream().map(CONSTRAINT::matcher).filter(Matcher::matches);
  }

  private static Optional<Boolean> attributeEquals(SwarmNode node, Matcher constraint) {
    String attribute = constraint.group(1);
    String value = constraint.group(3);
    return switch (attribute) {
      case "node.id" -> Optional.of(node.id().value().equalsIgnoreCase(value));
      case "node.hostname" ->
          Optional.of(node.hostname().value().equals(NodeName.withoutDomain(value)));
      case ARCHITECTURE -> node.architecture().map(value::equalsIgnoreCase);
      case "node.role" -> Optional.of(node.role().name().equalsIgnoreCase(value));
      default ->
          attribute.startsWith(LABEL)
              ? Optional.of(
                  label(node, attribute.substring(LABEL.length())).equalsIgnoreCase(value))
              : Optional.empty();
    };
  }

  /** A missing label counts as empty. */
  private static String label(SwarmNode node, String name) {
    return node.labels().entrySet().stream()
        .filter(label -> label.getKey().value().equals(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }
}
