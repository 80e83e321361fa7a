package org.personalcontainers.manager.control.reconciler;

import java.util.List;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * A change to the cluster state, requested by a user or a joining node. Called on the reconciler
 * thread.
 */
@FunctionalInterface
public interface StateChangeRequest {
  Proposal apply(ClusterState state);

  /**
   * Returns whether the change also depends on other documents, which it sees as they were before
   * the pass.
   */
  default boolean readsStore() {
    return false;
  }

  /**
   * Marks a change as depending on other documents. Each pass commits at most one such change, so
   * that none is validated against documents that another one replaces.
   */
  static StateChangeRequest readingStore(StateChangeRequest change) {
    return new StateChangeRequest() {
      @Override
      public Proposal apply(ClusterState state) {
        return change.apply(state);
      }

      @Override
      public boolean readsStore() {
        return true;
      }
    };
  }

  /** The result of applying a change. */
  sealed interface Proposal {
    /**
     * The new state.
     *
     * @param writes documents to write in the same commit, such as the spec history
     */
    record Accepted(ClusterState state, List<DocumentWrite> writes) implements Proposal {
      public Accepted {
        writes = List.copyOf(writes);
      }

      public Accepted(ClusterState state) {
        this(state, List.of());
      }
    }

    /** The change is not valid for the current state. */
    record Rejected(String reason) implements Proposal {}
  }

  /** Returns a change that writes a ledger entry, for facts that the planner does not observe. */
  static StateChangeRequest writing(LedgerEntry entry) {
    return state ->
        switch (LedgerWriter.write(state.ledger(), entry)) {
          case LedgerWriter.Outcome.Written(var ledger) ->
              new Proposal.Accepted(state.with(ledger));
          case LedgerWriter.Outcome.Rejected(String reason) -> new Proposal.Rejected(reason);
        };
  }
}
