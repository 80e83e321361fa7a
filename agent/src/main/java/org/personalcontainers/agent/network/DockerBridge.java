package org.personalcontainers.agent.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.process.CommandRunner;

/**
 * Finds the Docker bridge through which containers reach their host: docker_gwbridge for swarm
 * tasks, or docker0 for other containers.
 */
public record DockerBridge(CommandRunner runner) {
  /** In order of preference. */
  private static final List<String> NAMES = List.of("docker_gwbridge", "docker0");

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns the host's address on the bridge, or empty if Docker has not created one yet. */
  public Optional<String> address() {
    return NAMES.stream().flatMap(name -> address(name).stream()).findFirst();
  }

  private Optional<String> address(String name) {
    return runner
        .run(TIMEOUT, List.of("ip", "-j", "-4", "addr", "show", "dev", name))
        .output()
        .flatMap(DockerBridge::parseFirstAddress);
  }

  static Optional<String> parseFirstAddress(String json) {
    try {
      JsonNode local = JSON.readTree(json).path(0).path("addr_info").path(0).path("local");
      return Optional.of(local.asText()).filter(address -> !address.isEmpty());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
