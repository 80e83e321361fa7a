package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;

/**
 * The network interface that carries a node's overlay traffic: the one that has the node's swarm
 * address.
 */
public record UnderlayInterface(DockerApiClient api, CommandRunner runner) {
  /** The MTU that Docker assumes for every interface. */
  public static final int DEFAULT_MTU = 1500;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Runs through a shell, so that a missing ip command results in an exit code. */
  private static final List<String> LIST_INTERFACES = List.of("sh", "-c", "ip -j addr show");

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns the interface's MTU, or the default if this node cannot determine it. */
  public Fact<Integer> mtu() {
    return DockerResults.toFact(
        api.get("/info"), "/info", info -> mtu(info.at("/Swarm/NodeAddr").asText()));
  }

  private Fact<Integer> mtu(String address) {
    return switch (runner.run(TIMEOUT, LIST_INTERFACES)) {
      case CommandRunner.Exited(int exitCode, String output, String stderr) when exitCode == 0 ->
          Fact.known(mtu(output, address));
      case CommandRunner.Exited exited -> Fact.known(DEFAULT_MTU);
      case CommandRunner.Failed failed -> Fact.unknown(failed.reason());
    };
  }

  private static int mtu(String json, String address) {
    try {
      for (JsonNode link : JSON.readTree(json)) {
        if (hasAddress(link, address)) {
          return link.path("mtu").asInt(DEFAULT_MTU);
        }
      }
      return DEFAULT_MTU;
    } catch (JsonProcessingException e) {
      return DEFAULT_MTU;
    }
  }

  private static boolean hasAddress(JsonNode link, String address) {
    return link.path("addr_info")
        .valueStream()
        .anyMatch(entry -> entry.path("local").asText().equals(address));
  }
}
