package org.personalcontainers.manager.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiRouter;
import org.personalcontainers.manager.cluster.join.JoinRequestEndpoints;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.UnixGroups;

/**
 * Routes requests on the manager's Unix socket. Operators can use the API and bootstrap a cluster;
 * root can also use the endpoints that the local agent forwards to.
 */
final class SocketRouter implements RequestHandler {
  private static final String ROOT = "root";

  private final ApiRouter bootstrap;
  private final List<AgentRoute> agentRoutes;
  private final RequestHandler api;
  private final UnixGroups groups;

  SocketRouter(
      ApiRouter bootstrap,
      JoinRequestEndpoints joinEndpoints,
      List<AgentRoute> otherRoutes,
      Supplier<ManagerHealth> health,
      RequestHandler api,
      UnixGroups groups) {
    this.bootstrap = bootstrap;
    this.agentRoutes = new ArrayList<>(joinEndpoints.routes());
    agentRoutes.addAll(otherRoutes);
    agentRoutes.add(AgentRoute.of(AgentEndpoints.GET_MANAGER_HEALTH, _ -> health.get()));
    this.api = api;
    this.groups = groups;
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    if (!(request.peer() instanceof RemotePeer.LocalUser user)) {
      return ServerResponse.error(ErrorCode.FORBIDDEN, "this socket accepts only local users");
    }

    if (user.user().equals(ROOT)) {
      return AgentRoute.dispatch(agentRoutes, operatorHandler(user, request)).handle(request);
    }
    return groups.isMember(user, UnixGroups.OPERATORS)
        ? operatorHandler(user, request).handle(request)
        : ServerResponse.error(
            ErrorCode.FORBIDDEN,
            "permission denied: user " + user.user() + " is not in group " + UnixGroups.OPERATORS);
  }

  private RequestHandler operatorHandler(RemotePeer.LocalUser user, ServerRequest request) {
    Caller caller = new Caller(user.user(), UserRole.ADMIN, "local");
    return bootstrap.hasPath(request.path()) ? _ -> bootstrap.handle(request, caller) : api;
  }
}
