package org.personalcontainers.manager.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.manager.agents.AgentConnector;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.NoResponseException;
import org.personalcontainers.transport.http.RequestTarget;

/**
 * Reaches a manager over HTTPS through its node's agent, which forwards to the manager's socket.
 * Connections are reused: a handshake per health check was a fifth of an idle leader's work.
 */
public final class HttpManagerClient implements ManagerClient {
  /** Short, so that an unreachable node is detected sooner than a manager that starts slowly. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final RequestTarget MEMBERSHIP = RequestTarget.of("/v1/membership");
  private static final String NODE = "/v1/node";

  /** More than the nodes of a cluster. Evicts the clients of removed and renumbered nodes. */
  static final int MAX_CLIENTS = 64;

  private static final int MAX_ERROR_LENGTH = 400;
  private static final JsonCodec<ApiError> ERROR_CODEC = JsonCodec.of(ApiError.class);

  private final AgentConnector connector;
  private final Duration connectTimeout;

  /** In order of last use. */
  private final LinkedHashMap<ClientKey, BoundedHttpClient> clients = new LinkedHashMap<>();

  private boolean closed;

  /** The parts of a node's spec that identify its connection. */
  private record ClientKey(NodeName name, IpAddress address) {}

  public HttpManagerClient(AgentConnector connector) {
    this(connector, CONNECT_TIMEOUT);
  }

  HttpManagerClient(AgentConnector connector, Duration connectTimeout) {
    this.connector = connector;
    this.connectTimeout = connectTimeout;
  }

  @Override
  public ManagerStatus send(NodeSpec node, Fence fence, MemberCommand command) throws IOException {
    ClientResponse response = call("POST", node, fence, MemberCommand.CODEC.write(command));
    if (response.status() != 200) {
      throw toException(node, response);
    }
    try {
      return ManagerStatus.CODEC.read(response.body());
    } catch (DecodeException e) {
      throw new IOException("cannot decode the response from the manager on " + node.name(), e);
    }
  }

  @Override
  public void stop(NodeSpec node, Fence fence) throws IOException {
    ClientResponse response = call("DELETE", node, fence, new byte[0]);
    if (response.status() >= 300) {
      throw toException(node, response);
    }
  }

  private ClientResponse call(String method, NodeSpec node, Fence fence, byte[] body)
      throws IOException {
    RequestTarget target =
        MEMBERSHIP
            .with("epoch", Long.toString(fence.epoch()))
            .with("term", Long.toString(fence.term()))
            .with("revision", Long.toString(fence.revision()));
    BoundedHttpClient client = clientFor(node);
    checkReachable(client);
    return client.call(method, target.toString(), body, START_TIMEOUT);
  }

  private synchronized BoundedHttpClient clientFor(NodeSpec node) {
    ClientKey key = new ClientKey(node.name(), node.address());
    BoundedHttpClient client = clients.computeIfAbsent(key, _ -> connector.connect(node));
    clients.putLast(key, client);
    if (clients.size() > MAX_CLIENTS) {
      clients.pollFirstEntry().getValue().close();
    }
    if (closed) {
      client.close();
    }
    return client;
  }

  /**
   * Sends a probe, because an open connection to a powered-off machine looks healthy until it is
   * used.
   */
  private void checkReachable(BoundedHttpClient client) throws IOException {
    try {
      client.get(NODE, connectTimeout);
    } catch (NoResponseException e) {
      client.peer(connectTimeout);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    clients.values().forEach(BoundedHttpClient::close);
  }

  private static IOException toException(NodeSpec node, ClientResponse response) {
    try {
      ApiError error = ERROR_CODEC.read(response.body());
      if (!error.remedy().isEmpty()) {
        return new IOException(truncate(error.message() + "; " + error.remedy()));
      }
    } catch (DecodeException e) {
      // The body is shown as text.
    }
    return new IOException(
        "the agent on %s returned status %d: %s"
            .formatted(node.name(), response.status(), truncate(response.errorMessage())));
  }

  /** Returns a single line, because users see it in a table. */
  private static String truncate(String text) {
    String line = String.join(" ", text.lines().map(String::strip).toList());
    return line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH));
  }
}
