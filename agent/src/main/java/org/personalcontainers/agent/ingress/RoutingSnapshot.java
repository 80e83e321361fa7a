package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The swarm state that the ingress can read, filtered by {@link ResponseFilter}: the exposed
 * services, their tasks, and the swarm's networks.
 */
record RoutingSnapshot(
    List<ObjectNode> services, List<ObjectNode> networks, List<ObjectNode> tasks) {
  /** Services without this label are hidden, regardless of Traefik's default. */
  static final String ENABLE_LABEL = "traefik.enable";

  /**
   * The values that Traefik parses as true. A service with any other value, such as a template, is
   * hidden.
   */
  private static final Set<String> TRUE_VALUES = Set.of("1", "t", "T", "true", "True", "TRUE");

  RoutingSnapshot {
    services = exposed(services);
    networks = networks.stream().filter(network -> text(network, "Scope").equals("swarm")).toList();
    tasks = tasksOf(services, tasks);
  }

  /** Ignores the order, which Docker does not keep. */
  boolean hasSameRoutes(RoutingSnapshot other) {
    return Set.copyOf(services).equals(Set.copyOf(other.services))
        && Set.copyOf(tasks).equals(Set.copyOf(other.tasks));
  }

  /** Returns false if Docker has omitted a network, or if it was created between two requests. */
  boolean hasNetworksOfTasks() {
    Set<String> ids =
        networks.stream().map(network -> text(network, "Id")).collect(Collectors.toSet());
    return tasks.stream()
        .flatMap(task -> task.findValues("Network").stream())
        .allMatch(network -> ids.contains(text(network, "ID")));
  }

  boolean hasStartingTask() {
    return tasks.stream()
        .anyMatch(
            task ->
                text(task, "DesiredState").equals("running")
                    && !text(task.path("Status"), "State").equals("running"));
  }

  static List<ObjectNode> exposed(List<ObjectNode> services) {
    return services.stream().filter(RoutingSnapshot::isExposed).toList();
  }

  private static boolean isExposed(ObjectNode service) {
    return TRUE_VALUES.contains(service.path("Spec").path("Labels").path(ENABLE_LABEL).asText());
  }

  private static List<ObjectNode> tasksOf(List<ObjectNode> services, List<ObjectNode> tasks) {
    Set<String> ids =
        services.stream().map(service -> text(service, "ID")).collect(Collectors.toSet());
    return tasks.stream().filter(task -> ids.contains(text(task, "ServiceID"))).toList();
  }

  static String text(JsonNode object, String field) {
    return object.path(field).asText();
  }
}
