package org.personalcontainers.cli.client;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.NoBody;

/** The endpoints that pcctl calls on the local agent's socket before a cluster exists. */
public final class AgentSocketEndpoints {
  public static final ApiEndpoint<NoBody, Candidates> LIST_JOIN_REQUESTS =
      ApiEndpoint.declare("GET", "/v1/join-requests", "List the nodes that request to join")
          .returns(Candidates.class);
  public static final ApiEndpoint<NoBody, NoBody> START_MANAGER =
      ApiEndpoint.declare("POST", "/v1/manager", "Start the manager on this node")
          .returns(NoBody.class);

  private AgentSocketEndpoints() {}
}
