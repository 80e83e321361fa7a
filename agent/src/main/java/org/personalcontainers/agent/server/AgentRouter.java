package org.personalcontainers.agent.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.agent.AgentRoute;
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
  private final List<Route> routes = new ArrayList<>();

  private record Route(AgentAuthorizer.Permission permission, AgentRoute route) {}

  public AgentRouter(AgentAuthorizer authorizer) {
    this.authorizer = authorizer;
  }

  /** Adds routes that require a permission. */
  public AgentRouter add(AgentAuthorizer.Permission permission, AgentRoute... added) {
    Stream.of(added).forEach(route -> routes.add(new Route(permission, route)));
    return this;
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    var granted = authorizer.permissions(request.peer());
    Optional<Route> route =
        routes.stream().filter(each -> each.route().matches(request)).findFirst();
    if (granted.isEmpty()
        || route.filter(match -> !granted.contains(match.permission())).isPresent()) {
      return ServerResponse.error(
          ErrorCode.FORBIDDEN, "permission denied: this client cannot use this agent endpoint");
    }
    return route.isPresent()
        ? route.get().route().handle(request)
        : ServerResponse.error(
            ErrorCode.UNKNOWN_ENDPOINT,
            "no such endpoint: " + request.method() + " " + request.path());
  }
}
