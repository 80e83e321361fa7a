package org.personalcontainers.agent.executor;

import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.NodeName;

/** Provides the token that this node needs to join the swarm. */
@FunctionalInterface
public interface JoinTokenSource {
  /**
   * Returns the join token from the given node. The result is unknown if that node is unreachable,
   * is not a manager of that swarm, or the swarm has no leader.
   */
  Fact<JoinToken> token(NodeName via, SwarmId swarm, SwarmRole role);
}
