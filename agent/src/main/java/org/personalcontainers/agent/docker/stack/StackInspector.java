package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.StackName;

/**
 * Reads the status of all stacks. One request lists the services, and tasks are fetched only for
 * services that are unhealthy or possibly miscounted. For a global service, swarm does not count
 * tasks that are waiting to restart. It also counts the tasks of a dead node for a day.
 */
public final class StackInspector {
  private static final String KIND = "/services";
  private static final String SERVICES =
      DockerApiClient.filtered(
          KIND + "?status=true", "label", List.of(StackServiceJson.STACK_LABEL));

  /** The number of services whose tasks fit into one response. */
  private static final int BATCH_SIZE = 50;

  private final DockerApiClient api;
  private final Duration timeout;
  private final Function<String, Optional<RegistryResponse>> registryResults;

  /** The IDs of services whose tasks exited recently. Between two crashes they look healthy. */
  private final Set<String> unstable = ConcurrentHashMap.newKeySet();

  /**
   * Creates an inspector.
   *
   * @param timeout the time limit for one inspection; services that are not checked by then keep
   *     swarm's counts
   * @param registryResults returns the registry's last response for an image
   */
  public StackInspector(
      DockerApiClient api,
      Duration timeout,
      Function<String, Optional<RegistryResponse>> registryResults) {
    this.registryResults = registryResults;
    this.api = api;
    this.timeout = timeout;
  }

  /**
   * Returns the status of each stack.
   *
   * @param nodes the response to {@code GET /nodes}, used for node names
   */
  public Fact<SortedMap<StackName, StackStatus>> inspect(JsonNode nodes) {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<StackServiceJson> services = new ArrayList<>();
    return DockerResults.toFact(
        forEachService(service -> services.add(service.trimmed())),
        KIND,
        _ -> Fact.known(byStack(withTaskDetails(services, nodes, deadline))));
  }

  /** Returns the status of each service with swarm's own task counts. */
  public Fact<List<ServiceStatus>> taskCounts() {
    List<ServiceStatus> services = new ArrayList<>();
    return DockerResults.toFact(
        forEachService(service -> services.add(service.status())), KIND, _ -> Fact.known(services));
  }

  private DockerApiResponse forEachService(Consumer<StackServiceJson> consumer) {
    return api.forEach(SERVICES, json -> StackServiceJson.parse(json).ifPresent(consumer));
  }

  /** Checks unhealthy services first, because there may not be time for all. */
  private List<StackServiceJson> withTaskDetails(
      List<StackServiceJson> services, JsonNode nodes, long deadline) {
    Set<String> watched =
        services.stream()
            .map(StackServiceJson::id)
            .filter(unstable::contains)
            .collect(Collectors.toSet());
    unstable.retainAll(watched);
    Predicate<StackServiceJson> needsTasks =
        isAnyNodeNotReady(nodes) || isAnyNodeInactive(nodes)
            ? service -> !service.isScheduled()
            : service -> mayBeMiscounted(service) || watched.contains(service.id());
    return Stream.concat(
            services.stream().filter(needsTasks.negate()),
            services.stream()
                .filter(needsTasks)
                .sorted(Comparator.comparing(service -> service.status().isHealthy()))
                .gather(Gatherers.windowFixed(BATCH_SIZE))
                .flatMap(batch ->
                    withTaskDetailsForBatch(
                        batch, withDatabases(batch, services), nodes, deadline)))
        .toList();
  }

  /** Adds the databases of the batch's stacks. */
  private static List<StackServiceJson> withDatabases(
      List<StackServiceJson> batch, List<StackServiceJson> all) {
    Set<StackName> stacks = batch.stream().map(StackServiceJson::stack).collect(Collectors.toSet());
    Stream<StackServiceJson> databases =
        all.stream()
            .filter(it -> it.status().database().isPresent() && stacks.contains(it.stack()));
    return Stream.concat(batch.stream(), databases).distinct().toList();
  }

  private static boolean mayBeMiscounted(StackServiceJson service) {
    return !service.status().isHealthy() || service.isGlobal();
  }

  private static boolean isAnyNodeInactive(JsonNode nodes) {
    return nodes
        .valueStream()
        .anyMatch(node -> !node.at("/Spec/Availability").asText("active").equals("active"));
  }

  private static boolean isAnyNodeNotReady(JsonNode nodes) {
    return nodes
        .valueStream()
        .anyMatch(node -> !node.path("Status").path("State").asText().equals("ready"));
  }

  /** If the tasks cannot be listed, the services keep swarm's counts and have no error details. */
  private Stream<StackServiceJson> withTaskDetailsForBatch(
      List<StackServiceJson> services,
      List<StackServiceJson> withDatabases,
      JsonNode nodes,
      long deadline) {
    if (!(tasks(withDatabases, deadline) instanceof DockerApiResponse.Ok(JsonNode all))) {
      return services.stream();
    }
    JsonNode tasks = DatabaseOutages.withoutExits(all, withDatabases);
    TaskErrors errors = new TaskErrors(tasks, nodes, registryResults);
    TaskSlots slots = new TaskSlots(tasks);
    return services.stream()
        .map(service -> withTaskDetails(service, slots, errors))
        .map(service -> isAnyNodeInactive(nodes) ? service.withPlacement(slots) : service);
  }

  private DockerApiResponse tasks(List<StackServiceJson> services, long deadline) {
    Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
    List<String> ids = services.stream().map(StackServiceJson::id).toList();
    return remaining.isPositive()
        ? api.withTimeout(remaining).list(TaskListReader.KIND, "service", ids)
        : new DockerApiResponse.NoResponse("the observation timed out");
  }

  private StackServiceJson withTaskDetails(
      StackServiceJson service, TaskSlots slots, TaskErrors errors) {
    StackServiceJson counted = slots.recount(service);
    Instant now = Instant.now();
    if (slots.hasRecentExit(service, now)) {
      unstable.add(service.id());
    } else {
      unstable.remove(service.id());
    }
    boolean isCrashLoop = slots.isCrashLooping(service, now);
    // The error of an earlier task would make a long crash recovery look like a failure.
    boolean isRecovering =
        counted.status().isStartingDatabase() && !service.status().rollout().hasFailed();
    boolean hasFailed =
        isCrashLoop
            || (!counted.status().isHealthy()
                && !isRecovering
                && !errors.isRestartAfterBoot(service));
    boolean hasCompleted =
        !service.isGlobal() && counted.status().desired() < service.status().desired();
    return hasFailed || hasCompleted
        ? counted.with(
            errors.latestError(service).filter(_ -> hasFailed),
            Optional.of(new ServiceStatus.Exit(errors.failedContainer(service), isCrashLoop))
                .filter(exit -> isCrashLoop || exit.container().isPresent()))
        : counted;
  }

  private static SortedMap<StackName, StackStatus> byStack(List<StackServiceJson> services) {
    TreeMap<StackName, SortedMap<ServiceName, ServiceStatus>> grouped = new TreeMap<>();
    for (StackServiceJson service : services) {
      grouped
          .computeIfAbsent(service.stack(), stack -> new TreeMap<>())
          .put(service.name(), service.status());
    }
    TreeMap<StackName, StackStatus> stacks = new TreeMap<>();
    grouped.forEach((name, all) -> stacks.put(name, new StackStatus(all)));
    return stacks;
  }
}
