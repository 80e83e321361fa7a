package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.Fact;

/** Lists the named Docker volumes of this node. */
public final class DockerVolumeReader {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  /** Docker reads the size of every file in the volumes. */
  private static final Duration SIZE_TIMEOUT = Duration.ofSeconds(12);

  static final String ANONYMOUS_LABEL = "com.docker.volume.anonymous";

  private final DockerApiClient api;

  public DockerVolumeReader(Path socket) {
    this.api = new DockerApiClient(socket, TIMEOUT);
  }

  /** Omits the sizes if Docker does not compute them in time. */
  public Fact<DockerVolumes> list(boolean withSizes) {
    DockerApiResponse response = api.get("/volumes");
    if (!(response instanceof DockerApiResponse.Ok(JsonNode listed))) {
      return DockerResults.unknown(response);
    }
    Set<String> inUse = listed.path("Volumes").isEmpty() ? Set.of() : mounted();
    Map<String, Long> sizes = withSizes ? sizes() : Map.of();
    List<DockerVolumes.Volume> volumes = new ArrayList<>();
    for (JsonNode volume : listed.path("Volumes")) {
      String name = volume.path("Name").asText();
      JsonNode labels = volume.path("Labels");
      if (!labels.has(ANONYMOUS_LABEL)) {
        volumes.add(
            new DockerVolumes.Volume(
                name,
                Optional.ofNullable(labels.path(StackServiceJson.STACK_LABEL).textValue()),
                volume.path("Driver").asText().equals("local") && volume.path("Options").isEmpty(),
                Optional.ofNullable(sizes.get(name)).filter(size -> size >= 0),
                inUse.contains(name)));
      }
    }
    return Fact.known(new DockerVolumes(volumes));
  }

  private Set<String> mounted() {
    Set<String> names = new HashSet<>();
    if (api.get("/containers/json") instanceof DockerApiResponse.Ok(JsonNode containers)) {
      containers.forEach(container ->
          container.path("Mounts").forEach(mount -> names.add(mount.path("Name").asText())));
    }
    return names;
  }

  private Map<String, Long> sizes() {
    Map<String, Long> sizes = new HashMap<>();
    if (api.withTimeout(SIZE_TIMEOUT).get("/system/df?type=volume")
        instanceof DockerApiResponse.Ok(JsonNode usage)) {
      for (JsonNode volume : usage.path("Volumes")) {
        sizes.put(volume.path("Name").asText(), volume.at("/UsageData/Size").asLong(-1));
      }
    }
    return sizes;
  }
}
