package org.personalcontainers.agent.logs;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.model.SwarmNode;
import com.github.dockerjava.api.model.SwarmNodeDescription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.personalcontainers.agent.docker.client.DockerApiClient;

/** Looks up the swarm nodes and tasks that a log request needs. */
record LogSourceResolver(DockerApiClient api) {
  private static final Set<String> FAILED_STATES = Set.of("failed", "rejected", "complete");

  /** Returns the node names by swarm node id. A node that is still joining has no name. */
  Map<String, String> nodeNames() throws IOException {
    List<SwarmNode> nodes = new ArrayList<>();
    api.run(docker -> nodes.addAll(docker.listSwarmNodesCmd().exec())).orThrow();
    Map<String, String> names = new HashMap<>();
    for (SwarmNode node : nodes) {
      Optional.ofNullable(node.getDescription())
          .map(SwarmNodeDescription::getHostname)
          .ifPresent(name -> names.put(node.getId(), name));
    }
    return names;
  }

  /** Returns the id of the service's task that most recently exited without being stopped. */
  Optional<String> lastFailedTask(String service) throws IOException {
    NavigableMap<String, String> failed = new TreeMap<>();
    api.forEach(
            DockerApiClient.filtered("/tasks", "service", List.of(service)),
            task -> {
              JsonNode status = task.path("Status");
              if (FAILED_STATES.contains(status.path("State").asText())) {
                failed.put(status.path("Timestamp").asText(), task.path("ID").asText());
              }
            })
        .orThrow();
    return Optional.ofNullable(failed.lastEntry()).map(Map.Entry::getValue);
  }

  /** Shortens an error that Swarm inserts into a log stream, and replaces node ids with names. */
  static String describeSwarmError(String message, Map<String, String> nodes) {
    String reason =
        message.replaceFirst("(?s).*incomplete log stream.*reasons: ", "logs are incomplete: ");
    for (Map.Entry<String, String> node : nodes.entrySet()) {
      reason = reason.replace(node.getKey(), node.getValue());
    }
    return reason.strip();
  }
}
