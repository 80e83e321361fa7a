package org.personalcontainers.agent.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;

/** Lists and restarts containers through the Docker API. */
public final class DockerContainerClient implements LocalContainers {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String TASK_LABEL = "com.docker.swarm.task.id";

  /** Docker's status for a container that is already started. */
  private static final int NOT_MODIFIED = 304;

  private final DockerApiClient api;

  public DockerContainerClient(Path socket) {
    this.api = new DockerApiClient(socket, TIMEOUT);
  }

  /** Reads raw JSON, because the typed commands fail on an unknown capability or mount option. */
  @Override
  public Listing running() {
    if (!(api.get("/containers/json") instanceof DockerApiResponse.Ok(JsonNode listed))) {
      return new Listing(List.of(), false);
    }
    List<RunningContainer> running = new ArrayList<>();
    for (JsonNode container : listed) {
      String id = container.path("Id").asText();
      DockerApiResponse response = api.get("/containers/" + id + "/json");
      if (response instanceof DockerApiResponse.Ok(JsonNode details)) {
        running.add(
            new RunningContainer(
                id,
                details.at("/State/Pid").asLong(),
                details.at("/Config/Labels").has(TASK_LABEL)));
      } else if (!(response instanceof DockerApiResponse.Failed)) {
        break;
      }
    }
    return new Listing(running, running.size() == listed.size());
  }

  @Override
  public Optional<String> apply(Operation operation, String container) {
    DockerApiResponse response =
        api.run(docker -> {
          switch (operation) {
            case KILL -> docker.killContainerCmd(container).exec();
            case RESTART -> docker.restartContainerCmd(container).exec();
            case START -> docker.startContainerCmd(container).exec();
          }
        });
    return switch (response) {
      case DockerApiResponse.Ok _ -> Optional.empty();
      case DockerApiResponse.Failed(int status, _) when status == NOT_MODIFIED -> Optional.empty();
      default -> Optional.of(DockerResults.reason(response));
    };
  }
}
