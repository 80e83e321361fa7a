package org.personalcontainers.manager.control.reconciler;

import java.util.List;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.manager.store.DocumentWrite;

/** The external dependencies of the reconciler. */
public record ReconcilerDependencies(
    ReconcilerClock clock,
    StateStore stateStore,
    AgentGateway agents,
    PlanFunction planner,
    ReconcileListener listener,
    ReconcileTiming timing,
    ReplacementWrites replacementWrites) {
  /** Supplies the documents that are committed together with the removal of a replaced node. */
  @FunctionalInterface
  public interface ReplacementWrites {
    List<DocumentWrite> of(ClusterState before, LedgerEntry.NodeReplaced entry);
  }
}
