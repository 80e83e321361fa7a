package org.personalcontainers.agent.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;

/**
 * Restarts the healthy tasks that are missing from Swarm's service discovery. If Swarm elects a
 * leader while a task waits for its first health check, Docker reports the task as running, but
 * never adds it to DNS or to the load balancer (moby/moby#35508). Not thread-safe.
 */
public final class UnregisteredTaskRestarter {
  /** Docker normally registers a task within milliseconds of its health check. */
  public static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  /** Docker's health events start a pass. This timer is the fallback for a missed event. */
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** More restarts in a row would mean another cause, which a restart does not remove. */
  private static final int MAX_RESTARTS = 3;

  private enum Registration {
    /** Also applies to a task without an overlay network, which needs none. */
    COMPLETE,
    MISSING,
    UNKNOWN
  }

  private final DockerApiClient api;
  private final ContainerStopper containers;
  private final LongSupplier nanoTime;
  private final Consumer<String> log;

  /** The IDs of the containers that need no further check. */
  private final Set<String> checked = new HashSet<>();

  private final Map<String, Long> missingSince = new HashMap<>();
  private final Map<String, Integer> restartsByService = new HashMap<>();

  public UnregisteredTaskRestarter(Path socket, LongSupplier nanoTime, Consumer<String> log) {
    this.api = new DockerApiClient(socket, TIMEOUT);
    this.containers = new ContainerStopper(socket);
    this.nanoTime = nanoTime;
    this.log = log;
  }

  /** Returns the time until the next pass. */
  public Duration run() throws IOException {
    if (!(api.list("/containers/json", "health", List.of("healthy"))
        instanceof DockerApiResponse.Ok(JsonNode healthy))) {
      return IDLE_INTERVAL;
    }
    Set<String> tasks = new HashSet<>();
    for (JsonNode container : healthy) {
      String id = container.path("Id").asText();
      String service = container.at("/Labels/com.docker.swarm.service.name").asText();
      if (!service.isEmpty()) {
        tasks.add(id);
        if (!checked.contains(id)) {
          check(id, service, registration(container));
        }
      }
    }
    checked.retainAll(tasks);
    missingSince.keySet().retainAll(tasks);
    return checked.containsAll(tasks) ? IDLE_INTERVAL : GRACE_PERIOD;
  }

  private void check(String id, String service, Registration registration) throws IOException {
    switch (registration) {
      case COMPLETE -> {
        checked.add(id);
        restartsByService.remove(service);
      }
      case UNKNOWN -> missingSince.remove(id);
      case MISSING -> {
        long now = nanoTime.getAsLong();
        if (now - missingSince.computeIfAbsent(id, _ -> now) >= GRACE_PERIOD.toNanos()) {
          restart(id, service);
        }
      }
    }
  }

  /** Docker registers a task in all its networks at once. A task that is stopping stays listed. */
  private Registration registration(JsonNode container) {
    for (JsonNode endpoint : container.at("/NetworkSettings/Networks")) {
      if (!(api.get("/networks/" + endpoint.path("NetworkID").asText() + "?verbose=true")
          instanceof DockerApiResponse.Ok(JsonNode network))) {
        return Registration.UNKNOWN;
      }
      if (network.path("Driver").asText().equals("overlay")) {
        List<String> registered = network.path("Services").findValuesAsText("EndpointID");
        if (registered.contains(endpoint.path("EndpointID").asText())) {
          return Registration.COMPLETE;
        }
        // While service discovery runs, the peers include this node.
        return network.path("Peers").isEmpty() ? Registration.UNKNOWN : Registration.MISSING;
      }
    }
    return Registration.COMPLETE;
  }

  private void restart(String id, String service) throws IOException {
    if (containers.isJob(service)) {
      checked.add(id);
    } else if (restartsByService.merge(service, 1, Integer::sum) > MAX_RESTARTS) {
      checked.add(id);
      log.accept(
          "%s is still missing from Swarm's DNS after %d restarts; restart Docker on this node"
              .formatted(service, MAX_RESTARTS));
    } else {
      log.accept("restarting " + service + ", because Docker has not added it to Swarm's DNS");
      replace(id, service);
    }
  }

  /**
   * A worker can neither read the restart policy nor replace the task. It kills the container,
   * because swarm would take a clean exit for a completed task, and nothing would report it.
   */
  private void replace(String id, String service) throws IOException {
    if (api.get("/services/" + service) instanceof DockerApiResponse.Ok) {
      List<ContainerStopper.Container> task =
          containers.running().stream().filter(it -> it.id().equals(id)).toList();
      containers.stop(task);
      containers.resume(task);
    } else {
      api.post("/containers/" + id + "/kill", DockerApiClient.JSON.createObjectNode());
    }
  }
}
