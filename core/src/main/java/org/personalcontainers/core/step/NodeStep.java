package org.personalcontainers.core.step;

import org.personalcontainers.core.value.NodeName;

/** A step that a node's agent executes. */
public sealed interface NodeStep extends Step permits HostStep, SwarmStep, StorageStep, BlockStep {
  /** Returns the node that executes this step. */
  NodeName node();

  @Override
  String action();

  @Override
  default String description() {
    return node() + ": " + action();
  }

  @Override
  default StepTarget target() {
    return new StepTarget.OnNode(node());
  }
}
