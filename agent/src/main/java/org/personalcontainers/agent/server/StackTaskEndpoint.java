package org.personalcontainers.agent.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import org.personalcontainers.agent.docker.DockerApiClient;
import org.personalcontainers.agent.docker.StackTaskReader;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NodeTasks;
import org.personalcontainers.core.api.StackTasks;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Handles GET /v1/tasks, which lists the tasks of a stack or node. Works only on a swarm manager.
 */
public final class StackTaskEndpoint implements RequestHandler {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final JsonCodec<StackTasks> CODEC = JsonCodec.large(StackTasks.class);

  private final StackTaskReader reader;

  /**
   * Creates the endpoint.
   *
   * @param largeResponseLock held while reading a large Docker response
   */
  public StackTaskEndpoint(Path docker, Lock largeResponseLock) {
    this.reader = new StackTaskReader(new DockerApiClient(docker, TIMEOUT, largeResponseLock));
  }

  @Override
  public ServerResponse handle(ServerRequest request) {
    try {
      String node = request.query().get("node");
      if (node != null) {
        return ServerResponse.json(
            JsonCodec.large(NodeTasks.class).write(reader.read(new NodeName(node))));
      }
      StackName stack = new StackName(request.query().getOrDefault("stack", ""));
      return ServerResponse.json(CODEC.write(reader.read(stack)));
    } catch (InvalidValueException e) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }
}
