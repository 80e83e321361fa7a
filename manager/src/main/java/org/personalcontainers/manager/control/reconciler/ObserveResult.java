package org.personalcontainers.manager.control.reconciler;

import java.util.Optional;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.Fence;

/** The result of observing a node. */
public sealed interface ObserveResult {
  /**
   * The agent returned a fresh observation and has persisted the leader's fence.
   *
   * @param highestFence the highest fence that the agent has stored
   */
  record Success(Observation.Reachable observation, Fence highestFence) implements ObserveResult {}

  /** The node is unreachable, its agent is not running, or the agent has an unexpected identity. */
  record Failure(String reason, Optional<Observation.IdentityProblem> identity)
      implements ObserveResult {
    public Failure(String reason) {
      this(reason, Optional.empty());
    }
  }
}
