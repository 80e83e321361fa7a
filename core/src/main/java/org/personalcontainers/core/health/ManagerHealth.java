package org.personalcontainers.core.health;

import java.util.Optional;
import org.personalcontainers.core.spec.NodeName;

/**
 * The state of a running manager, which the agent on its node passes on.
 *
 * @param leader the Raft leader according to this manager
 * @param raftLogDamaged whether it found damage in its Raft log that the operator has not
 *     acknowledged
 */
public record ManagerHealth(String version, Optional<NodeName> leader, boolean raftLogDamaged) {
  /** The endpoint on the manager's socket. Only root can call it. */
  public static final String PATH = "/v1/manager-health";
}
