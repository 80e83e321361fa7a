package org.personalcontainers.agent.server;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Routes each request to the handler for its method and path, if the client has the required
 * permission. A client without any permission receives 403 for every path, so it cannot discover
 * which endpoints exist.
 */
public final class AgentRouter implements RequestHandler {
  private final AgentAuthorizer authorizer;
  private final Map<String, Route> routes = new LinkedHashMap<>();

  private record Route(AgentAuthorizer.Permission permission, RequestHandler handler) {}

  public AgentRouter(AgentAuthorizer authorizer) {
    this.authorizer = authorizer;
  }

  /** Registers a handler for one method and path, such as "GET /v1/node". */
  public AgentRouter route(
      AgentAuthorizer.Permission permission, String methodAndPath, RequestHandler handler) {
    routes.put(methodAndPath, new Route(permission, handler));
    return this;
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    var granted = authorizer.permissions(request.peer());
    Optional<Route> route =
        Optional.ofNullable(routes.get(request.method() + " " + request.path()));
    if (granted.isEmpty()
        || route.filter(match -> !granted.contains(match.permission())).isPresent()) {
      return ServerResponse.error(
          ErrorCode.FORBIDDEN, "permission denied: this client cannot use this agent endpoint");
    }
    return route.isPresent()
        ? route.get().handler().handle(request)
        : ServerResponse.error(
            ErrorCode.UNKNOWN_ENDPOINT,
            "no such endpoint: " + request.method() + " " + request.path());
  }
}
