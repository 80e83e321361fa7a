package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.compose.ingress.TraefikLabels;

/**
 * The swarm state that the ingress can read, filtered by {@link ResponseFilter}: the exposed
 * services, their tasks, and the swarm's networks.
 */
record RoutingSnapshot(
    List<ObjectNode> services, List<ObjectNode> networks, List<ObjectNode> tasks) {
  /** The states of a task that has a node, and that the node starts without further orders. */
  private static final Set<String> STARTING_STATES =
      Set.of("assigned", "accepted", "preparing", "ready", "starting");

  /** Half of what a response of the socket proxy can hold, which adds a few labels. */
  static final int MAX_SERVICE_BYTES = 1 << 19;

  RoutingSnapshot {
    services = withinLimit(exposed(services));
    networks = networks.stream().filter(network -> text(network, "Scope").equals("swarm")).toList();
    tasks = tasksOf(services, tasks);
  }

  /** Omits the largest services, so that their labels cannot take the routes of all others away. */
  private static List<ObjectNode> withinLimit(List<ObjectNode> services) {
    IdentityHashMap<ObjectNode, Integer> sizes = new IdentityHashMap<>();
    services.forEach(service -> sizes.put(service, DockerApiClient.bytes(service).length));
    long total = 0;
    for (ObjectNode service :
        services.stream()
            .sorted(
                Comparator.comparingInt((ObjectNode it) -> sizes.getOrDefault(it, 0))
                    .thenComparing(it -> text(it, "ID")))
            .toList()) {
      total += sizes.getOrDefault(service, 0);
      if (total > MAX_SERVICE_BYTES) {
        sizes.remove(service);
      }
    }
    return services.stream().filter(sizes::containsKey).toList();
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
    return tasks.stream().anyMatch(task -> shouldRun(task) && !state(task).equals("running"));
  }

  Set<String> serviceIds() {
    return ids(services);
  }

  /** Returns the ids of the services that have a running task. */
  Set<String> runningServiceIds() {
    return tasks.stream()
        .filter(task -> shouldRun(task) && state(task).equals("running"))
        .map(task -> text(task, "ServiceID"))
        .collect(Collectors.toSet());
  }

  Set<String> startingTaskIds(Set<String> serviceIds) {
    return ids(
        tasks.stream()
            .filter(task -> shouldRun(task) && STARTING_STATES.contains(state(task)))
            .filter(task -> serviceIds.contains(text(task, "ServiceID")))
            .toList());
  }

  private static Set<String> ids(List<ObjectNode> objects) {
    return objects.stream().map(object -> text(object, "ID")).collect(Collectors.toSet());
  }

  /** Returns a copy in which the tasks with these ids are running. */
  RoutingSnapshot withRunning(Set<String> ids) {
    return new RoutingSnapshot(
        services,
        networks,
        tasks.stream()
            .map(task -> ids.contains(text(task, "ID")) ? asRunning(task) : task)
            .toList());
  }

  private static ObjectNode asRunning(ObjectNode task) {
    ObjectNode copy = task.deepCopy();
    copy.putObject("Status").put("State", "running");
    return copy;
  }

  private static boolean shouldRun(ObjectNode task) {
    return text(task, "DesiredState").equals("running");
  }

  private static String state(ObjectNode task) {
    return text(task.path("Status"), "State");
  }

  static List<ObjectNode> exposed(List<ObjectNode> services) {
    return services.stream().filter(RoutingSnapshot::isExposed).toList();
  }

  private static boolean isExposed(ObjectNode service) {
    JsonNode enable = service.path("Spec").path("Labels").path(TraefikLabels.ENABLE);
    return TraefikLabels.isEnabled(Map.of(TraefikLabels.ENABLE, enable.asText()));
  }

  private static List<ObjectNode> tasksOf(List<ObjectNode> services, List<ObjectNode> tasks) {
    Set<String> ids = ids(services);
    return tasks.stream().filter(task -> ids.contains(text(task, "ServiceID"))).toList();
  }

  static String text(JsonNode object, String field) {
    return object.path(field).asText();
  }
}
