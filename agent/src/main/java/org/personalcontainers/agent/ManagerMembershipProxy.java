package org.personalcontainers.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Serves POST /v1/membership. Enables and starts this node's manager if necessary, and forwards the
 * leader's command to it without parsing it.
 */
record ManagerMembershipProxy(ManagerUnit unit, Path socket) implements RequestHandler {
  private static final String PATH = "/v1/membership";

  /** Creating a Raft store takes several disk syncs. */
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  /**
   * Checks that the unit is enabled even if it is running, because it may have been started for a
   * bootstrap that was abandoned.
   */
  @Override
  public ServerResponse handle(ServerRequest request) {
    if (!unit.isEnabled()) {
      return enableAndForward(request);
    }
    try (BoundedHttpClient manager = BoundedHttpClient.unix(socket)) {
      return forward(manager, request);
    } catch (RequestNotSentException e) {
      return enableAndForward(request);
    } catch (IOException e) {
      return unreachable(e);
    }
  }

  private ServerResponse enableAndForward(ServerRequest request) {
    Optional<ApiError> error = unit.enableAndStart();
    if (error.isPresent()) {
      return ManagerUnit.toResponse(error);
    }
    try (BoundedHttpClient manager = BoundedHttpClient.unix(socket)) {
      return forward(manager, request);
    } catch (IOException e) {
      return unreachable(e);
    }
  }

  private static ServerResponse forward(BoundedHttpClient manager, ServerRequest request)
      throws IOException {
    ClientResponse response = manager.call("POST", PATH, request.body(), TIMEOUT);
    return new ServerResponse(response.status(), response.contentType(), response.body());
  }

  private static ServerResponse unreachable(IOException e) {
    return ServerResponse.error(
        ErrorCode.UNAVAILABLE, "the manager on this node is unreachable: " + e.getMessage());
  }
}
