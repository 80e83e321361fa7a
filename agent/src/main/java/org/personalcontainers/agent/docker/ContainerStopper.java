package org.personalcontainers.agent.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.agent.docker.swarm.SwarmNodeMapper;
import org.personalcontainers.core.compose.JobSchedule;

/** Stops containers gracefully, and starts them again where Docker does not. */
public final class ContainerStopper {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MAX_GRACE_PERIOD = Duration.ofMinutes(5);
  private static final String LABELS = "com.docker.swarm.";

  private final DockerApiClient api;

  /**
   * A running container.
   *
   * @param name the name of its service, or its own name
   * @param task the ID of its swarm task
   */
  public record Container(String id, long pid, String name, Optional<String> task) {}

  public ContainerStopper(Path socket) {
    this.api = new DockerApiClient(socket, TIMEOUT);
  }

  public List<Container> running() throws IOException {
    return inspect(api.get("/containers/json"));
  }

  /** Returns the running containers that mount the Docker volume. */
  public List<Container> using(String volume) throws IOException {
    return inspect(api.list("/containers/json", "volume", List.of(volume)));
  }

  private List<Container> inspect(DockerApiResponse list) throws IOException {
    List<Container> running = new ArrayList<>();
    for (JsonNode listed : body(list)) {
      String id = listed.path("Id").asText();
      if (api.get("/containers/" + id + "/json") instanceof DockerApiResponse.Ok(JsonNode json)) {
        JsonNode labels = json.at("/Config/Labels");
        String name =
            labels
                .path(LABELS + "service.name")
                .asText(json.path("Name").asText().replaceFirst("^/", ""));
        running.add(
            new Container(
                id,
                json.at("/State/Pid").asLong(),
                name,
                Optional.ofNullable(labels.path(LABELS + "task.id").textValue())));
      }
    }
    return running;
  }

  /** Stops the containers in parallel. The caller must check that they have exited. */
  public void stop(List<Container> containers) {
    DockerApiClient patient = api.withTimeout(MAX_GRACE_PERIOD.plus(TIMEOUT));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Container container : containers) {
        threads.execute(() ->
            patient.post(
                "/containers/" + container.id() + "/stop" + gracePeriod(container),
                DockerApiClient.JSON.createObjectNode()));
      }
    }
  }

  /** A task's grace period is not part of its container. Only swarm managers can read it. */
  private String gracePeriod(Container container) {
    return container.task().map(task -> api.get("/tasks/" + task)).orElse(DockerApiClient.EMPTY)
                instanceof DockerApiResponse.Ok(JsonNode task)
            && task.at("/Spec/ContainerSpec/StopGracePeriod").isNumber()
        ? "?t="
            + Math.min(
                MAX_GRACE_PERIOD.toSeconds(),
                Duration.ofNanos(task.at("/Spec/ContainerSpec/StopGracePeriod").asLong())
                    .toSeconds())
        : "";
  }

  /** Starts stopped containers again. A failure is left to the health checks. */
  public void resume(Collection<Container> containers) {
    containers.stream()
        .filter(container -> container.task().isEmpty())
        .forEach(container -> api.run(docker -> docker.startContainerCmd(container.id()).exec()));
    containers.stream()
        .filter(container -> container.task().isPresent())
        .map(Container::name)
        .distinct()
        .forEach(this::resumeService);
  }

  /** Swarm replaces a stopped task, unless the service's restart policy prevents that. */
  private void resumeService(String name) {
    if (!(api.get("/services/" + name) instanceof DockerApiResponse.Ok(JsonNode service))) {
      return;
    }
    ObjectNode spec = service.path("Spec").deepCopy();
    JsonNode policy = spec.at("/TaskTemplate/RestartPolicy");
    boolean alwaysRestarts =
        policy.path("Condition").asText("any").equals("any")
            && policy.path("MaxAttempts").asInt() == 0;

    String id = service.path("ID").asText();
    if (!alwaysRestarts
        && !isJob(spec)
        && lacksTasks(id, spec.at("/Mode/Replicated/Replicas").asInt(Integer.MAX_VALUE))) {
      ObjectNode template = spec.withObject("/TaskTemplate");
      template.put("ForceUpdate", template.path("ForceUpdate").asLong() + 1);
      api.post("/services/" + id + "/update?version=" + SwarmNodeMapper.version(service), spec);
    }
  }

  /** Returns false on a worker, which cannot read services. */
  boolean isJob(String service) {
    return api.get("/services/" + service) instanceof DockerApiResponse.Ok(JsonNode json)
        && isJob(json.path("Spec"));
  }

  private static boolean isJob(JsonNode spec) {
    return spec.path("Mode").has("ReplicatedJob")
        || spec.path("Mode").has("GlobalJob")
        || spec.path("Labels").has(JobSchedule.LABEL);
  }

  private boolean lacksTasks(String service, int replicas) {
    return api.list(TaskListReader.KIND, "service", List.of(service))
            instanceof DockerApiResponse.Ok(JsonNode tasks)
        && tasks
                .valueStream()
                .filter(
                    task -> Set.of("ready", "running").contains(task.path("DesiredState").asText()))
                .count()
            < replicas;
  }

  private static JsonNode body(DockerApiResponse response) throws IOException {
    if (response instanceof DockerApiResponse.Ok(JsonNode body)) {
      return body;
    }
    throw new IOException("cannot list the containers: " + DockerResults.reason(response));
  }
}
