package org.personalcontainers.agent.server;

import java.util.SortedMap;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.AgentProtocol;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Serves GET /v1/join-token, which returns a join token for the swarm that this node manages. */
public final class JoinTokenEndpoint implements RequestHandler {
  private final DockerDaemon docker;

  public JoinTokenEndpoint(DockerDaemon docker) {
    this.docker = docker;
  }

  @Override
  public ServerResponse handle(ServerRequest request) {
    SortedMap<String, String> query = request.query();
    String swarm = query.getOrDefault("swarm", "");
    return switch (query.getOrDefault("role", "")) {
      case "manager" -> respond(swarm, SwarmRole.MANAGER);
      case "worker" -> respond(swarm, SwarmRole.WORKER);
      default ->
          ServerResponse.error(
              ErrorCode.BAD_REQUEST,
              "the query requires swarm and either role=manager or role=worker");
    };
  }

  private ServerResponse respond(String swarm, SwarmRole role) {
    return switch (docker.joinToken(new SwarmId(swarm), role)) {
      case Fact.Known<JoinToken>(JoinToken token) ->
          ServerResponse.json(AgentProtocol.write(new SwarmJoinTokenMessage(token.value())));
      case Fact.Unknown<JoinToken>(String reason) ->
          ServerResponse.error(ErrorCode.CONFLICT, reason);
    };
  }
}
