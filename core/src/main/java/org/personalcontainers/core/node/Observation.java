package org.personalcontainers.core.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.status.NodeStatus;

/** The current observation of a node. An unreachable node must never be treated as an empty one. */
public sealed interface Observation {
  record Reachable(NodeStatus status, List<AgentJob> jobs) implements Observation {
    public Reachable {
      jobs = List.copyOf(jobs);
    }
  }

  record Unreachable(String reason, Duration unreachableFor, Optional<IdentityProblem> identity)
      implements Observation {
    public Unreachable(String reason, Duration unreachableFor) {
      this(reason, unreachableFor, Optional.empty());
    }
  }

  /** The machine responds, but it and this manager do not accept each other. */
  sealed interface IdentityProblem {
    /** The agent has revoked the key of this manager. */
    record ManagerRevoked() implements IdentityProblem {}

    /** The machine has no certificate of the cluster. */
    record UnknownKey(String fingerprint) implements IdentityProblem {}
  }
}
