package org.personalcontainers.core.status;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.value.NodeName;

/**
 * Corrects the errors of tasks that failed their health check. Docker stops such a container. If it
 * then exits with code 0, swarm reports the task as complete, and only its node knows the reason.
 */
public final class UnhealthyContainers {
  private final Map<String, NodeName> nodes = new HashMap<>();

  public UnhealthyContainers(Collection<NodeStatus> statuses) {
    for (NodeStatus status : statuses) {
      status.unhealthyContainers().orElse(List.of()).forEach(id -> nodes.put(id, status.node()));
    }
  }

  /** Returns the error of a container that failed its health check. */
  public Optional<TaskError> error(String container) {
    return Optional.ofNullable(nodes.get(container)).map(TaskError::unhealthy);
  }

  public SwarmStatus correct(SwarmStatus swarm) {
    if (nodes.isEmpty()) {
      return swarm;
    }
    return new SwarmStatus(
        swarm.id(),
        swarm.asOf(),
        swarm.heartbeat(),
        swarm.version(),
        swarm.nodes(),
        swarm.networks(),
        swarm.stacks().map(stacks -> mapValues(stacks, this::correct)));
  }

  private StackStatus correct(StackStatus stack) {
    return new StackStatus(mapValues(stack.services(), this::correct));
  }

  /** An exit without an error was counted as a completion, so its replica is desired again. */
  private ServiceStatus correct(ServiceStatus service) {
    Optional<TaskError> error =
        service.lastExit().flatMap(ServiceStatus.Exit::container).flatMap(this::error);
    return error.isEmpty()
        ? service
        : service.toBuilder()
            .error(error)
            .desired(service.desired() + (service.error().isEmpty() ? 1 : 0))
            .build();
  }

  private static <K, V> SortedMap<K, V> mapValues(SortedMap<K, V> map, UnaryOperator<V> change) {
    SortedMap<K, V> changed = new TreeMap<>(map);
    changed.replaceAll((_, value) -> change.apply(value));
    return changed;
  }
}
