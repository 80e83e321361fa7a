package org.personalcontainers.manager.workload.certificates;

import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;

/** Commits changes to the cluster state. */
@FunctionalInterface
public interface ClusterStateUpdater {
  /** Blocks for a few seconds at most. */
  CommitResult change(StateChangeRequest change) throws InterruptedException;
}
