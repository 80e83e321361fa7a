package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;

/**
 * Removes a node from the swarm. A drained node is removed even if it is up. Its tasks get a
 * limited time to stop, because the machine may no longer follow the swarm's commands.
 */
public record SwarmNodeRemoval(DockerApiClient api, SwarmNodeId id) {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Set<String> RUNNING = Set.of("starting", "running");

  public DaemonResult remove() {
    return api.get("/nodes/" + id) instanceof DockerApiResponse.Ok(JsonNode node)
        ? remove(SwarmNodeMapper.parse(node))
        : delete(false);
  }

  private DaemonResult remove(SwarmNode member) {
    if (member.availability() != Availability.DRAIN) {
      return delete(false);
    }
    if (member.isReady()) {
      awaitTasksStopped(System.nanoTime() + DRAIN_TIMEOUT.toNanos());
    }
    return delete(true);
  }

  private void awaitTasksStopped(long deadline) {
    while (mayHaveRunningTasks() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /**
   * Assumes that tasks are running if they cannot be listed, because swarm would otherwise start
   * duplicates.
   */
  private boolean mayHaveRunningTasks() {
    DockerApiResponse response = api.list(TaskListReader.KIND, "node", Set.of(id.value()));
    return !(response instanceof DockerApiResponse.Ok(JsonNode tasks)) || anyRunning(tasks);
  }

  private static boolean anyRunning(JsonNode tasks) {
    return tasks
        .valueStream()
        .anyMatch(task -> RUNNING.contains(task.path("Status").path("State").asText()));
  }

  private DaemonResult delete(boolean force) {
    DockerApiResponse response =
        api.run(docker -> docker.removeSwarmNodeCmd(id.value()).withForce(force).exec());
    return response instanceof DockerApiResponse.Failed(int status, String message) && status == 404
        ? new DaemonResult.Done()
        : DockerResults.from(response);
  }
}
