package org.personalcontainers.manager.agents;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.personalcontainers.core.api.AgentUploadRequest;
import org.personalcontainers.core.api.StackLogs;
import org.personalcontainers.core.api.StackTasks;
import org.personalcontainers.core.api.UploadResult;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestTarget;

/** Reads container logs and tasks, and uploads files, through the agent on a swarm manager node. */
public record AgentStackClient(AgentConnector connector) {
  /** Longer than the agent waits for a log line. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final int MAX_ERROR_LENGTH = 300;
  private static final JsonCodec<StackLogs> LOGS = JsonCodec.large(StackLogs.class);
  private static final JsonCodec<StackTasks> TASKS = JsonCodec.large(StackTasks.class);
  private static final JsonCodec<ExternalResource.Names> NAMES =
      JsonCodec.large(ExternalResource.Names.class);

  public StackLogs logs(NodeSpec node, RequestTarget target) throws IOException {
    return get(node, target, LOGS);
  }

  public StackTasks tasks(NodeSpec node, StackName stack) throws IOException {
    return get(node, RequestTarget.of("/v1/tasks").with("stack", stack.value()), TASKS);
  }

  /** Works on every node. */
  public DockerVolumes volumes(NodeSpec node, boolean withSizes) throws IOException {
    RequestTarget target =
        RequestTarget.of("/v1/docker-volumes").with("sizes", String.valueOf(withSizes));
    return get(node, target, JsonCodec.large(DockerVolumes.class));
  }

  public UploadResult upload(NodeSpec node, AgentUploadRequest request) throws IOException {
    byte[] body = JsonCodec.of(AgentUploadRequest.class).write(request);
    return call(
        node, "POST", RequestTarget.of("/v1/uploads"), body, JsonCodec.of(UploadResult.class));
  }

  public List<String> resourceNames(NodeSpec node, ExternalResource.Kind kind) throws IOException {
    return get(node, RequestTarget.of("/v1/resources").with("kind", kind.noun()), NAMES).names();
  }

  /** Returns the status of a request to the node's internal entry point, or empty if it fails. */
  public OptionalInt probeInternalIngress(NodeSpec node, String host, String path) {
    RequestTarget target =
        RequestTarget.of(ProbeResponse.PATH).with("host", host).with("path", path);
    try {
      return get(node, target, JsonCodec.of(ProbeResponse.class))
          .status()
          .map(OptionalInt::of)
          .orElseGet(OptionalInt::empty);
    } catch (IOException e) {
      return OptionalInt.empty();
    }
  }

  private <T> T get(NodeSpec node, RequestTarget target, JsonCodec<T> codec) throws IOException {
    return call(node, "GET", target, new byte[0], codec);
  }

  private <T> T call(
      NodeSpec node, String method, RequestTarget target, byte[] body, JsonCodec<T> codec)
      throws IOException {
    try (BoundedHttpClient agent = connector.connect(node)) {
      ClientResponse response = agent.call(method, target.toString(), body, TIMEOUT);
      if (response.status() != 200) {
        throw new IOException(errorMessage(node, response));
      }
      return codec.read(response.body());
    } catch (DecodeException e) {
      throw new IOException("cannot decode the response from the agent on " + node.name(), e);
    }
  }

  private static String errorMessage(NodeSpec node, ClientResponse response) {
    String text = response.errorMessage();
    return "the agent on %s returned status %d: %s"
        .formatted(
            node.name(),
            response.status(),
            text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH)));
  }
}
