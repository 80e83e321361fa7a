package org.personalcontainers.manager.control.reconciler;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * The leader's asynchronous view of the Raft store. No method blocks. Each callback runs once on
 * the reconciler thread, unless the process dies.
 */
public interface StateStore {
  /**
   * Returns this manager's copy of the cluster state, or empty before bootstrap. It is current once
   * a quorum round of this term has been committed.
   */
  Optional<ClusterState> state();

  /** Returns the nodes whose managers are Raft members, according to this manager. */
  SortedSet<NodeName> raftMembers();

  /**
   * Confirms with a quorum that this manager is still the leader. All earlier proposals are
   * resolved by then.
   */
  void confirmLeadership(long term, Consumer<CommitResult> callback);

  /**
   * Atomically replaces the state that was last read or committed, and applies the additional
   * writes.
   */
  void commit(
      long term, ClusterState next, List<DocumentWrite> writes, Consumer<CommitResult> callback);

  /** Sets the times of the operations that the planner, which has no clock, started or ended. */
  default ClusterState withTimestamps(ClusterState state) {
    return state;
  }
}
