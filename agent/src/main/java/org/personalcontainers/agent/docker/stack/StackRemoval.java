package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.StackName;

/**
 * Removes the objects that carry a stack's label: first the services, then their networks, configs
 * and secrets. {@code docker stack rm} does not wait in between, and fails if a network is still in
 * use.
 */
final class StackRemoval {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
  private static final String IN_USE = "in use";

  /**
   * Swarm reports an already deleted network with a server error status, so the message is checked
   * too.
   */
  private static final String NOT_FOUND = "not found";

  private final StackConfigsAndSecrets objects;
  private final StackName stack;
  private final long deadline;

  StackRemoval(StackConfigsAndSecrets objects, StackName stack, Duration timeout) {
    this.objects = objects;
    this.stack = stack;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  DaemonResult remove() {
    DaemonResult services = remove(StackConfigsAndSecrets.SERVICES);
    return services instanceof DaemonResult.Done ? removeResources() : services;
  }

  /** Removes only the given services. The remaining services may still use their resources. */
  DaemonResult remove(List<SwarmStackService> services) {
    return services.stream()
        .map(service -> delete(StackConfigsAndSecrets.SERVICES, service.id()))
        .reduce(new DaemonResult.Done(), StackRemoval::firstFailure);
  }

  /**
   * Removes the networks, configs and secrets. An object that is still in use does not prevent
   * removal of the others.
   */
  DaemonResult removeResources() {
    return Stream.of(
            StackConfigsAndSecrets.NETWORKS,
            StackConfigsAndSecrets.CONFIGS,
            StackConfigsAndSecrets.SECRETS)
        .map(this::remove)
        .reduce(new DaemonResult.Done(), StackRemoval::firstFailure);
  }

  private static DaemonResult firstFailure(DaemonResult first, DaemonResult second) {
    return first instanceof DaemonResult.Done ? second : first;
  }

  private DaemonResult remove(String kind) {
    return switch (objects.list(kind, stack)) {
      case DockerApiResponse.Ok(JsonNode list) -> remove(kind, list);
      case DockerApiResponse failure -> DockerResults.unknownOutcome(failure);
    };
  }

  private DaemonResult remove(String kind, JsonNode list) {
    DaemonResult combined = new DaemonResult.Done();
    for (JsonNode object : list) {
      String id = object.path("ID").asText(object.path("Id").asText());
      combined = firstFailure(combined, delete(kind, id));
    }
    return combined;
  }

  private DaemonResult delete(String kind, String id) {
    DockerApiResponse response = objects.remove(kind, id);
    while (isInUse(response) && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
      response = objects.remove(kind, id);
    }
    return toResult(response);
  }

  private static DaemonResult toResult(DockerApiResponse response) {
    return switch (response) {
      case DockerApiResponse.Ok ok -> new DaemonResult.Done();
      case DockerApiResponse.Failed(int status, String message)
          when status == 404 || message.endsWith(NOT_FOUND) ->
          new DaemonResult.Done();
      case DockerApiResponse.Failed(int status, String message) when message.contains(IN_USE) ->
          new DaemonResult.Busy(message);
      case DockerApiResponse failure -> DockerResults.unknownOutcome(failure);
    };
  }

  private static boolean isInUse(DockerApiResponse response) {
    return response instanceof DockerApiResponse.Failed(int status, String message)
        && message.contains(IN_USE);
  }
}
