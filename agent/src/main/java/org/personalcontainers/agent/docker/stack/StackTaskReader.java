package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.core.api.cluster.NodeTasks;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.api.workload.StackTasks.Task;
import org.personalcontainers.core.api.workload.StackTasks.TaskState;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.TaskDistribution;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** Lists the tasks of a stack or node. Works only on a swarm manager. */
public record StackTaskReader(DockerApiClient api) {
  private static final Comparator<Task> ORDER =
      Comparator.comparing(Task::service)
          .thenComparing(task -> task.slot().orElse(0))
          .thenComparing(
              task -> task.slot().isPresent() ? "" : task.node().map(NodeName::value).orElse(""))
          .thenComparing(Task::createdAt, Comparator.reverseOrder());

  /** The name of a swarm node, and whether swarm has lost contact with it. */
  private record Host(Optional<NodeName> name, boolean isDown) {}

  private record Owner(StackName stack, ServiceName service) {}

  public StackTasks read(StackName stack) throws IOException {
    Map<String, Owner> services = services(StackServiceJson.STACK_LABEL + "=" + stack);
    return new StackTasks(
        services.isEmpty()
            ? List.of()
            : tasks("service", services.keySet(), services, hosts()).stream()
                .map(NodeTasks.Item::task)
                .toList());
  }

  /** Returns the tasks on a node that run or are meant to run. */
  public NodeTasks read(NodeName node) throws IOException {
    Map<String, Host> hosts = hosts();
    hosts.values().removeIf(host -> !host.name().equals(Optional.of(node)));
    if (hosts.isEmpty()) {
      return new NodeTasks(List.of());
    }
    return new NodeTasks(
        tasks("node", hosts.keySet(), services(StackServiceJson.STACK_LABEL), hosts).stream()
            .filter(item -> isCurrent(item.task()))
            .toList());
  }

  public TaskDistribution distribution() throws IOException {
    Map<String, List<SwarmNodeId>> nodes = new HashMap<>();
    api.forEach(
            DockerApiClient.filtered(TaskListReader.KIND, "desired-state", List.of("running")),
            task -> {
              if (state(task.at("/Status/State")) == TaskState.RUNNING) {
                nodes
                    .computeIfAbsent(task.path("ServiceID").asText(), _ -> new ArrayList<>())
                    .add(new SwarmNodeId(task.path("NodeID").asText()));
              }
            })
        .orThrow();
    List<TaskDistribution.Service> services = new ArrayList<>();
    api.forEach(
            "/services",
            json -> {
              List<SwarmNodeId> own = nodes.getOrDefault(json.path("ID").asText(), List.of());
              StackServiceJson.parse(json)
                  .filter(it ->
                      !own.isEmpty()
                          && it.status().replicas().orElse(0) == own.size()
                          && it.status().rollout() == ServiceStatus.Rollout.STEADY)
                  .ifPresent(it -> services.add(it.distribution(own)));
            })
        .orThrow();
    return new TaskDistribution(services);
  }

  private static boolean isCurrent(Task task) {
    return task.state() == TaskState.RUNNING
        || task.desiredState() == TaskState.RUNNING
        || task.desiredState() == TaskState.READY;
  }

  private Map<String, Owner> services(String label) throws IOException {
    Map<String, Owner> services = new HashMap<>();
    api.forEach(
            DockerApiClient.filtered("/services", "label", List.of(label)),
            json ->
                StackServiceJson.parse(json)
                    .ifPresent(service ->
                        services.put(service.id(), new Owner(service.stack(), service.name()))))
        .orThrow();
    return services;
  }

  private Map<String, Host> hosts() throws IOException {
    Map<String, Host> hosts = new HashMap<>();
    api.forEach("/nodes", node -> hosts.put(node.path("ID").asText(), host(node))).orThrow();
    return hosts;
  }

  private List<NodeTasks.Item> tasks(
      String filter, Set<String> ids, Map<String, Owner> services, Map<String, Host> hosts)
      throws IOException {
    List<NodeTasks.Item> tasks = new ArrayList<>();
    api.forEach(
            DockerApiClient.filtered(TaskListReader.KIND, filter, new TreeSet<>(ids)),
            json ->
                Optional.ofNullable(services.get(json.path("ServiceID").asText()))
                    .ifPresent(owner ->
                        tasks.add(
                            new NodeTasks.Item(owner.stack(), task(json, owner.service(), hosts)))))
        .orThrow();
    tasks.sort(
        Comparator.comparing(NodeTasks.Item::stack).thenComparing(NodeTasks.Item::task, ORDER));
    return tasks;
  }

  private static Host host(JsonNode node) {
    boolean isDown = node.path("Status").path("State").asText().equals("down");
    return new Host(TaskErrors.nodeName(node.at("/Description/Hostname").asText()), isDown);
  }

  /** Swarm reports the tasks of a dead node as running for a day. */
  private static Task task(JsonNode json, ServiceName service, Map<String, Host> hosts) {
    JsonNode status = json.path("Status");
    Host host = hosts.getOrDefault(json.path("NodeID").asText(), new Host(Optional.empty(), false));
    TaskState state = state(status.path("State"));
    boolean isLost = host.isDown() && state == TaskState.RUNNING;
    return new Task(
        json.path("ID").asText(),
        service,
        Optional.of(json.path("Slot").asInt()).filter(slot -> slot > 0),
        host.name(),
        StackServiceJson.withoutDigest(
            json.path("Spec").path("ContainerSpec").path("Image").asText()),
        isLost ? TaskState.UNKNOWN : state,
        state(json.path("DesiredState")),
        time(json.path("CreatedAt")),
        time(status.path("Timestamp")),
        Optional.of(status.path("ContainerStatus").path("ContainerID").asText())
            .filter(id -> !id.isEmpty()),
        isLost ? Optional.of("the node is down") : TaskErrors.of(json));
  }

  private static TaskState state(JsonNode text) {
    return Stream.of(TaskState.values())
        .filter(state -> state.name().equalsIgnoreCase(text.asText()))
        .findFirst()
        .orElse(TaskState.UNKNOWN);
  }

  private static Instant time(JsonNode text) {
    try {
      return Instant.parse(text.asText());
    } catch (DateTimeException e) {
      return Instant.EPOCH;
    }
  }
}
