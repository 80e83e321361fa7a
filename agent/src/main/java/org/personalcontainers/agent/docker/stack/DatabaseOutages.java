package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.personalcontainers.core.value.StackName;

/**
 * Hides the exits of containers during an outage of their stack's database. They are its
 * consequence, and say nothing about their own service.
 */
final class DatabaseOutages {
  /** A container that started just before the end of the outage exits after it. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  private DatabaseOutages() {}

  /**
   * Returns the other tasks.
   *
   * @param tasks the response to {@code GET /tasks} for the services
   * @param services must include the databases of their stacks
   */
  static JsonNode withoutExits(JsonNode tasks, List<StackServiceJson> services) {
    Map<StackName, Instant> outageEnds = new HashMap<>();
    Map<String, StackServiceJson> clients = new HashMap<>();
    for (StackServiceJson service : services) {
      if (service.status().database().isEmpty()) {
        clients.put(service.id(), service);
      } else if (service.status().desired() > 0) {
        outageEnds.merge(
            service.stack(),
            outageEnd(tasks, service),
            BinaryOperator.maxBy(Comparator.naturalOrder()));
      }
    }
    ArrayNode rest = JsonNodeFactory.instance.arrayNode();
    for (JsonNode task : tasks) {
      StackServiceJson client = clients.get(task.path("ServiceID").asText());
      if (client == null
          || !isRestartedExit(task, client)
          || TaskErrors.time(task).isAfter(outageEnds.getOrDefault(client.stack(), Instant.MIN))) {
        rest.add(task);
      }
    }
    return rest;
  }

  private static Instant outageEnd(JsonNode tasks, StackServiceJson database) {
    return tasks
        .valueStream()
        .filter(task -> task.path("ServiceID").asText().equals(database.id()))
        .filter(task -> TaskSlots.isActive(task) && TaskSlots.hasState(task, "running"))
        .map(task -> TaskErrors.time(task).plus(MARGIN))
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  /** An exit with a lasting effect, such as a rollback, is still reported. */
  private static boolean isRestartedExit(JsonNode task, StackServiceJson service) {
    return service.alwaysRestarts()
        && !service.status().rollout().hasFailed()
        && (TaskSlots.hasState(task, "failed")
            || (TaskSlots.hasState(task, "complete") && !service.canComplete()));
  }
}
