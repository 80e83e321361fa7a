package org.personalcontainers.core.health;

import java.util.Optional;
import org.personalcontainers.core.value.NodeName;

/**
 * The state of a running manager, which the agent on its node passes on.
 *
 * @param leader the Raft leader according to this manager
 * @param raftLogDamaged whether it found damage in its Raft log that the operator has not
 *     acknowledged
 * @param newestState its newest copy of the cluster state; reported only if it has no leader or a
 *     damaged log
 */
public record ManagerHealth(
    String version,
    Optional<NodeName> leader,
    boolean raftLogDamaged,
    Optional<StateVersion> newestState) {}
