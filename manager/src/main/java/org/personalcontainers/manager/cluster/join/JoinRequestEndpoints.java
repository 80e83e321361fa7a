package org.personalcontainers.manager.cluster.join;

import java.util.List;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinChallenge;

/** The root-only endpoints on the Unix socket, to which the local agent forwards join requests. */
public record JoinRequestEndpoints(NodeAdmission admission) {
  public List<AgentRoute> routes() {
    return List.of(
        AgentRoute.of(AgentEndpoints.FORWARD_JOIN_HELLO, (_, hello) -> challenge(hello)),
        AgentRoute.of(AgentEndpoints.FORWARD_JOIN_POLL, (_, poll) -> admission.poll(poll)));
  }

  private JoinChallenge challenge(ForwardedJoin.Hello hello) throws AgentErrorException {
    return admission
        .challenge(hello)
        .map(proof -> new JoinChallenge(hello.transcript().serverNonce(), proof))
        .orElseThrow(() -> new AgentErrorException(ErrorCode.NOT_FOUND, "unknown join key"));
  }
}
