package org.personalcontainers.core.step;

import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.value.NodeName;

/**
 * One action, described as data. A step contains all its parameters, so the executor makes no
 * decisions. A step that can do harm also contains the state that it expects to find.
 */
public sealed interface Step permits NodeStep, WriteLedger {
  StepTarget target();

  default Optional<NodeName> targetNode() {
    return target() instanceof StepTarget.OnNode(var node) ? Optional.of(node) : Optional.empty();
  }

  Set<StepLock> locks();

  /** A disruptive step must pass the safety check, and a destructive step needs an approval. */
  default Impact impact() {
    return Impact.SAFE;
  }

  /** Returns whether the operator must approve exactly this step. */
  default boolean needsApproval() {
    return impact().needsApproval();
  }

  /** Describes the step in one line, for plans, progress output and approval requests. */
  String description();

  /** Describes the step without the node name, such as "heal volume docker". */
  default String action() {
    return description();
  }

  /** Applies the effect that the nodes will report once the step is done, for previews. */
  void predict(PredictedState state);
}
