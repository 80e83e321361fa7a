package org.personalcontainers.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Enables and starts this node's manager if necessary, and forwards the leader's command to it
 * without parsing it.
 */
record ManagerMembershipProxy(ManagerUnit unit, Path socket) {

  /** Creating a Raft store takes several disk syncs. */
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  AgentRoute route() {
    return new AgentRoute(AgentEndpoints.FORWARD_MEMBER_COMMAND, this::handle);
  }

  /**
   * Checks that the unit is enabled even if it is running, because it may have been started for a
   * bootstrap that was abandoned.
   */
  private ServerResponse handle(ServerRequest request) throws IOException {
    if (unit.isEnabled()) {
      try {
        return forward(request);
      } catch (RequestNotSentException e) {
        // The manager is not running.
      }
    }
    ManagerUnit.requireSuccess(unit.enableAndStart());
    return forward(request);
  }

  private ServerResponse forward(ServerRequest request) throws IOException {
    try (BoundedHttpClient manager = BoundedHttpClient.unix(socket)) {
      ClientResponse response =
          manager.call(AgentEndpoints.FORWARD_MEMBER_COMMAND.call(), request.body(), TIMEOUT);
      return new ServerResponse(response.status(), response.contentType(), response.body());
    }
  }
}
