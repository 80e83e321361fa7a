package org.personalcontainers.manager.server;

import java.io.IOException;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.cluster.membership.ManagerStatus;
import org.personalcontainers.manager.cluster.membership.MemberCommand;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.identity.InvalidCredentialException;

/**
 * Serves member commands on the manager's socket. The local agent forwards the leader's commands
 * here after it has verified the sender.
 */
record MemberCommandEndpoint(NodeName node, CommandHandler handler) {
  /** Executes a member command. */
  @FunctionalInterface
  interface CommandHandler {
    ManagerStatus handle(MemberCommand command) throws IOException;
  }

  AgentRoute route() {
    return AgentRoute.of(MemberCommand.ENDPOINT, (_, command) -> execute(command));
  }

  private ManagerStatus execute(MemberCommand command) throws IOException {
    if (!command.node().equals(node)) {
      throw new AgentErrorException(
          ErrorCode.CONFLICT, "this node is " + node + ", not " + command.node());
    }
    try {
      return handler.handle(command);
    } catch (InvalidCredentialException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } catch (IOException e) {
      throw new IOException(
          "the manager on " + node + " cannot execute the command: " + e.getMessage(), e);
    }
  }
}
