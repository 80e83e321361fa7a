package org.personalcontainers.manager.control.reconciler;

import java.util.function.Consumer;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;

/**
 * The leader's asynchronous access to the agents. No method blocks. Callbacks run on the reconciler
 * thread and may be late, duplicated or lost.
 */
public interface AgentGateway {
  /**
   * Observes a node. The agent persists the fence before it responds.
   *
   * @param since an observation that started after this time on the reconciler's clock is recent
   *     enough to be reused
   */
  void observe(NodeName node, Fence fence, long since, Consumer<ObserveResult> callback);

  /**
   * Sets whether the next observations may leave the files pending heal uncounted, which is their
   * slowest part.
   */
  default void skipHealCounts(boolean skip) {}

  /**
   * Dispatches a step. The request is sent by the deadline or not at all, because another manager
   * may be the leader after that.
   */
  void dispatch(Fence fence, NodeStep step, long deadline, Consumer<StepResult> callback);
}
