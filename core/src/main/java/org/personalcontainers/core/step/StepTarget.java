package org.personalcontainers.core.step;

import org.personalcontainers.core.value.NodeName;

/** Where a step is executed. */
public sealed interface StepTarget {
  record OnNode(NodeName node) implements StepTarget {}

  /** The manager executes the step in its own store. */
  record OnCluster() implements StepTarget {}
}
