package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.agent.docker.swarm.SwarmNodeMapper;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.StackName;

/**
 * Pins services whose data exists on only one node to that node.
 *
 * @param nodes the response to {@code GET /nodes}
 * @param running the stack's current services
 * @param tasks the stack's tasks, from {@code GET /tasks}
 * @param localNodeId the ID of the swarm node that deploys the stack
 */
public record LocalDataPlacement(
    List<JsonNode> nodes,
    List<StackServiceJson> running,
    List<JsonNode> tasks,
    String localNodeId) {
  /** Marks a service whose host name constraint was added because of its local files. */
  private static final String PINNED_LABEL = "org.personalcontainers.pinned-to-files";

  private static final String HOSTNAME_CONSTRAINT = "node.hostname == ";

  /** The role constraints that allow a service to run on a swarm manager. */
  private static final Set<String> MANAGER_CONSTRAINTS =
      Set.of("node.role==manager", "node.role!=worker");

  public static Fact<LocalDataPlacement> load(
      DockerApiClient api, StackName stack, String localNodeId) {
    StackConfigsAndSecrets objects = new StackConfigsAndSecrets(api);
    return toList(api.get("/nodes"))
        .flatMap(nodes ->
            toList(objects.list("/services", stack))
                .flatMap(services ->
                    toList(objects.list(TaskListReader.KIND, stack))
                        .map(tasks ->
                            new LocalDataPlacement(
                                nodes, StackServiceJson.parseAll(services), tasks, localNodeId))));
  }

  private static Fact<List<JsonNode>> toList(DockerApiResponse response) {
    return response instanceof DockerApiResponse.Ok(JsonNode list)
        ? Fact.known(toList(list))
        : DockerResults.unknown(response);
  }

  private static List<JsonNode> toList(JsonNode list) {
    List<JsonNode> all = new ArrayList<>();
    list.forEach(all::add);
    return all;
  }

  /**
   * Returns the stack with a host name constraint on each service that the manager has pinned to
   * the node of its named volumes.
   */
  public static Fact<RenderedStack> pinToVolumes(DockerApiClient api, RenderedStack stack) {
    if (!(NamedVolumes.hasPins(stack)
        && ComposeYaml.parseStored("-", stack.compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(var file, var _))) {
      return Fact.known(stack);
    }
    return toList(api.get("/nodes"))
        .map(nodes -> {
          Map<ServiceName, String> constraints = new TreeMap<>();
          for (ComposeService service : file.services().values()) {
            NamedVolumes.node(service)
                .map(node -> HOSTNAME_CONSTRAINT + hostname(nodes, node))
                .ifPresent(constraint -> constraints.put(service.name(), constraint));
          }
          return stack.withCompose(ComposeYaml.withConstraints(file, constraints));
        });
  }

  private static String hostname(List<JsonNode> nodes, NodeName name) {
    return nodes.stream()
        .filter(node -> SwarmNodeMapper.parse(node).hostname().equals(name))
        .map(LocalDataPlacement::hostname)
        .findFirst()
        .orElse(name.value());
  }

  /**
   * Returns the stack with a host name constraint on each of the given services. Services that are
   * already running are first pinned in place, without any other change.
   */
  public RenderedStack apply(DockerApiClient api, RenderedStack stack, Set<ServiceName> services) {
    if (!(ComposeYaml.parseStored("-", stack.compose(), VariableValues.NONE)
        instanceof ComposeParseResult.Parsed(var file, var _))) {
      return stack;
    }
    Map<ServiceName, String> constraints = pinRunningServices(api, constraints(file, services));
    Map<ServiceName, String> labels = new TreeMap<>(constraints);
    labels.replaceAll((_, _) -> "true");
    String pinned = ComposeYaml.withConstraints(file, constraints);
    return stack.withCompose(
        ComposeYaml.parseStored("-", pinned, VariableValues.NONE)
                instanceof ComposeParseResult.Parsed(var constrained, var _)
            ? ComposeYaml.withDeployLabel(constrained, PINNED_LABEL, labels)
            : pinned);
  }

  /** Returns the bind mounts of a service that is pinned to its files. */
  static Optional<List<HostPath>> pinnedTo(JsonNode spec) {
    if (!spec.path("Labels").has(PINNED_LABEL)) {
      return Optional.empty();
    }
    List<HostPath> paths = new ArrayList<>();
    for (JsonNode mount : spec.at("/TaskTemplate/ContainerSpec/Mounts")) {
      try {
        paths.add(new HostPath(Path.of(mount.path("Source").asText()).normalize().toString()));
      } catch (IllegalArgumentException notAHostPath) {
        // A named volume, a tmpfs or a template.
      }
    }
    return Optional.of(paths);
  }

  /** Swarm replaces no task if only the constraints change and its node still meets them. */
  public static DaemonResult unpin(DockerApiClient api, StackName stack, ServiceName name) {
    return api.getAndApply(
        "/services/" + stack + "_" + name,
        service -> {
          ObjectNode spec = service.path("Spec").deepCopy();
          if (spec.withObject("/Labels").remove(PINNED_LABEL) == null) {
            return new DaemonResult.Done();
          }
          spec.withArray("/TaskTemplate/Placement/Constraints")
              .removeIf(constraint -> constraint.asText().startsWith(HOSTNAME_CONSTRAINT));
          return DockerResults.from(
              api.post(
                  "/services/%s/update?version=%d"
                      .formatted(service.path("ID").asText(), SwarmNodeMapper.version(service)),
                  spec));
        });
  }

  private Map<ServiceName, String> pinRunningServices(
      DockerApiClient api, Map<ServiceName, String> constraints) {
    for (StackServiceJson service : running) {
      Optional.ofNullable(constraints.get(service.name()))
          .filter(constraint -> needsPinning(service, constraint))
          .ifPresent(constraint -> pin(api, service, constraint));
    }
    return constraints;
  }

  /**
   * Skips a service during an update, because swarm would lose its rollback target. Skips jobs,
   * because they would run again.
   */
  private static boolean needsPinning(StackServiceJson service, String constraint) {
    return switch (service.status().rollout()) {
      case STEADY, ROLLED_BACK ->
          !service.isJob() && !service.isGlobal() && !hasConstraint(service, constraint);
      case UPDATING, PAUSED, ROLLING_BACK -> false;
    };
  }

  /**
   * Adds the constraint in a separate update. Otherwise a failed deployment would roll back to a
   * spec that can start on any node. Swarm does not replace a task for a constraint that its node
   * already meets. If this update fails, the stack is still deployed.
   */
  private static void pin(DockerApiClient api, StackServiceJson service, String constraint) {
    ObjectNode spec = service.json().path("Spec").deepCopy();
    spec.withArray("/TaskTemplate/Placement/Constraints").add(constraint);
    spec.withObject("/Labels").put(PINNED_LABEL, "true");
    api.post("/services/" + service.id() + "/update?version=" + service.status().version(), spec);
  }

  private Map<ServiceName, String> constraints(ComposeFile file, Set<ServiceName> services) {
    Map<ServiceName, String> constraints = new TreeMap<>();
    file.services().values().stream()
        .filter(service -> services.contains(service.name()) && canMove(service))
        .filter(service -> !ComposeYaml.needsSeveralNodes(file, service))
        .forEach(service ->
            dataNode(service)
                .ifPresent(host -> constraints.put(service.name(), HOSTNAME_CONSTRAINT + host)));
    return constraints;
  }

  /**
   * A constraint on anything but the role means that the user has already chosen the node, or a set
   * of equivalent nodes.
   */
  private boolean canMove(ComposeService service) {
    return nodes.size() > 1
        && NamedVolumes.node(service).isEmpty()
        && userConstraints(service)
            .allMatch(constraint -> constraint.strip().startsWith("node.role"));
  }

  /**
   * Returns empty for a service that runs on several nodes, because it has data on each of them.
   */
  private Optional<String> dataNode(ComposeService desired) {
    List<String> hosts =
        running.stream()
            .filter(service -> service.name().equals(desired.name()))
            .findFirst()
            .map(this::hosts)
            .orElseGet(List::of);
    return switch (hosts.size()) {
      case 0 -> canRunOnManager(desired) ? defaultNode() : Optional.empty();
      case 1 -> Optional.of(hosts.getFirst());
      default -> Optional.empty();
    };
  }

  private static Stream<String> userConstraints(ComposeService service) {
    return service.metadata().constraints().stream()
        .filter(constraint -> !constraint.contains(ShareName.LABEL_PREFIX));
  }

  private static boolean canRunOnManager(ComposeService service) {
    return userConstraints(service)
        .map(constraint -> constraint.replaceAll("\\s", "").toLowerCase(Locale.ROOT))
        .allMatch(MANAGER_CONSTRAINTS::contains);
  }

  /**
   * Returns the first of these that exists: the node in its constraint, the nodes where it runs,
   * the nodes where it ran when they went down, the node where it last created a container.
   */
  private List<String> hosts(StackServiceJson service) {
    return Stream.<Predicate<JsonNode>>of(
            node -> hasConstraint(service, HOSTNAME_CONSTRAINT + hostname(node)),
            node -> runsOn(service, node, "running"),
            node -> runsOn(service, node, "shutdown"),
            node -> lastRanOn(service, node))
        .map(matches ->
            nodes.stream().filter(matches).map(LocalDataPlacement::hostname).distinct().toList())
        .filter(hosts -> !hosts.isEmpty())
        .findFirst()
        .orElseGet(List::of);
  }

  private static boolean hasConstraint(StackServiceJson service, String constraint) {
    return toList(service.json().at("/Spec/TaskTemplate/Placement/Constraints")).stream()
        .anyMatch(existing -> existing.asText().equals(constraint));
  }

  private boolean runsOn(StackServiceJson service, JsonNode node, String desiredState) {
    return tasks(service)
        .filter(task -> task.path("NodeID").equals(node.path("ID")))
        .filter(task -> task.path("DesiredState").asText().equals(desiredState))
        .anyMatch(task -> task.path("Status").path("State").asText().equals("running"));
  }

  private boolean lastRanOn(StackServiceJson service, JsonNode node) {
    return tasks(service)
        .filter(task -> !task.at("/Status/ContainerStatus/ContainerID").asText().isEmpty())
        .max(Comparator.comparing(task -> SwarmNodeMapper.createdAt(task).orElse(Instant.MIN)))
        .filter(task -> task.path("NodeID").equals(node.path("ID")))
        .isPresent();
  }

  private Stream<JsonNode> tasks(StackServiceJson service) {
    return tasks.stream().filter(task -> task.path("ServiceID").asText().equals(service.id()));
  }

  /**
   * Chooses among the schedulable swarm managers. Prefers the deploying node, which has just
   * created the directories. Otherwise chooses the oldest, which the planner uses to deploy stacks.
   */
  private Optional<String> defaultNode() {
    return nodes.stream()
        .filter(node -> isSchedulableManager(SwarmNodeMapper.parse(node)))
        .min(
            Comparator.comparing((JsonNode node) -> !node.path("ID").asText().equals(localNodeId))
                .thenComparing(node -> SwarmNodeMapper.createdAt(node).orElse(Instant.MAX)))
        .map(LocalDataPlacement::hostname)
        .filter(host -> !host.isEmpty());
  }

  private static boolean isSchedulableManager(SwarmNode node) {
    return node.role() == SwarmRole.MANAGER
        && node.availability() == Availability.ACTIVE
        && !node.isDown();
  }

  /** Returns the host name as swarm compares it, including any domain. */
  private static String hostname(JsonNode node) {
    return node.path("Description").path("Hostname").asText();
  }
}
