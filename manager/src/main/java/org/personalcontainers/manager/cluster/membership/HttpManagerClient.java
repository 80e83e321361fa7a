package org.personalcontainers.manager.cluster.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.NoResponseException;

/**
 * Reaches a manager over HTTPS through its node's agent, which forwards to the manager's socket.
 * Connections are reused: a handshake per health check was a fifth of an idle leader's work.
 */
public final class HttpManagerClient implements ManagerClient {
  /** Short, so that an unreachable node is detected sooner than a manager that starts slowly. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  /** More than the nodes of a cluster. Evicts the clients of removed and renumbered nodes. */
  static final int MAX_CLIENTS = 64;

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
    return send(node, AgentEndpoints.fenced(MemberCommand.ENDPOINT, fence).withBody(command));
  }

  @Override
  public void stop(NodeSpec node, Fence fence) throws IOException {
    send(node, AgentEndpoints.fenced(AgentEndpoints.STOP_MANAGER, fence));
  }

  private <R> R send(NodeSpec node, ApiCall<?, R> call) throws IOException {
    BoundedHttpClient client = clientFor(node);
    checkReachable(client);
    return client.send(call, START_TIMEOUT);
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
      client.call(AgentEndpoints.GET_NODE.call(), connectTimeout);
    } catch (NoResponseException e) {
      client.peer(connectTimeout);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    clients.values().forEach(BoundedHttpClient::close);
  }
}
