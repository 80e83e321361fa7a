package org.personalcontainers.manager.server;

import java.io.IOException;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.membership.ManagerStatus;
import org.personalcontainers.manager.membership.MemberCommand;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.InvalidCredentialException;

/**
 * Serves POST /v1/membership on the manager's socket. The local agent forwards the leader's
 * commands here after it has verified the sender.
 */
record MemberCommandEndpoint(NodeName node, CommandHandler handler) implements RequestHandler {
  /** Executes a member command. */
  @FunctionalInterface
  interface CommandHandler {
    ManagerStatus handle(MemberCommand command) throws IOException;
  }

  @Override
  public ServerResponse handle(ServerRequest request) {
    try {
      MemberCommand command = MemberCommand.CODEC.read(request.body());
      return command.node().equals(node)
          ? ServerResponse.json(ManagerStatus.CODEC.write(handler.handle(command)))
          : ServerResponse.error(
              ErrorCode.CONFLICT, "this node is " + node + ", not " + command.node());
    } catch (DecodeException | InvalidCredentialException e) {
      return ServerResponse.error(
          ErrorCode.BAD_REQUEST, "invalid member command: " + e.getMessage());
    } catch (IOException e) {
      return ServerResponse.error(
          ErrorCode.UNAVAILABLE,
          "the manager on " + node + " cannot execute the command: " + e.getMessage());
    }
  }
}
