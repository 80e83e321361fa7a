package org.personalcontainers.manager.control.state;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.encryption.EncryptionKeyId;

/**
 * The API's access to the manager's state and reconciler. Thread-safe. Blocking methods time out
 * within seconds.
 */
public interface ClusterAccess {
  /** Returns whether this manager has bootstrapped or joined a cluster. Does not block. */
  boolean isMember();

  /**
   * Returns the cluster state. Empty if this manager is not a member, or has just started and not
   * yet reached a leader. A few seconds later, it is the last state on disk. Does not block.
   */
  Optional<ClusterState> state();

  /**
   * Returns the last reconcile pass, or empty if this manager is not the leader. Does not block.
   */
  Optional<ReconcilePass> lastPass();

  /**
   * Observes the nodes without a fence, for display while there is no reconcile pass. Blocks for a
   * few seconds. Empty if this manager cannot contact agents.
   */
  default Optional<SortedMap<NodeName, Observation>> observeReadOnly() {
    return Optional.empty();
  }

  /** Returns this manager's Raft role. Does not block. */
  RaftRole raftRole();

  /** Returns the reason if this manager is the leader but cannot reconcile. Does not block. */
  default Optional<String> stallReason() {
    return Optional.empty();
  }

  /** Returns whether this manager found damage in its Raft log that is not acknowledged yet. */
  default boolean hasDamagedLog() {
    return false;
  }

  /**
   * Returns the id of the encryption key if this manager does not have it. Without the key it
   * cannot read encrypted documents or act as leader.
   */
  default Optional<EncryptionKeyId> missingKey() {
    return Optional.empty();
  }

  /**
   * Returns the nodes whose managers are Raft members, according to this manager. Does not block.
   */
  SortedSet<NodeName> raftMembers();

  /**
   * Returns the managers that the leader could not reach, with the reason. Empty on followers. Does
   * not block.
   */
  default SortedMap<NodeName, String> unreachableManagers() {
    return Collections.emptySortedMap();
  }

  /** Returns all documents in the local store. Does not block. */
  SortedMap<DocumentName, StoredDocument> documents();

  /**
   * Returns the replication progress of the followers. Empty if this manager is not the leader.
   * Does not block.
   */
  SortedMap<MemberId, FollowerProgress> followers();

  /** Returns the other managers, whether or not they are Raft members. */
  ManagerPeers peers();

  /** Returns the reason why the stack's last deploy step failed. Does not block. */
  Optional<String> deployError(StackName stack);

  /** Returns the planned steps that require manual action. Does not block. */
  Map<NodeStep, StepResult.Blocked> stuck();

  /** Returns the planned steps that have been retried for a minute or more. Does not block. */
  Map<NodeStep, StepResult.Retry> delayed();

  /** Returns the node on which each block volume failed within the last hour. Does not block. */
  Map<BlockVolumeName, NodeName> ioErrors();

  /** Applies a change to the cluster state between two reconcile passes. */
  CommitResult change(StateChangeRequest change) throws InterruptedException;

  /**
   * Starts a new epoch from this manager's cluster state, which is older than the state that the
   * agents have seen.
   */
  StoreResult recover();

  /**
   * Returns the data on this manager's disk. Only the outermost implementation has access to it.
   */
  default LocalStore localStore() {
    throw new UnsupportedOperationException("no access to the Raft directory");
  }

  /**
   * Atomically writes documents that are not part of the cluster state. Succeeds only on the
   * leader.
   */
  StoreResult write(List<DocumentWrite> writes);

  /**
   * Returns a counter that increases with each reconcile pass and each document change. Does not
   * block.
   */
  long changes();

  /** Waits until {@link #changes} differs from the given value or the timeout expires. */
  void awaitChange(long lastCount, Duration timeout) throws InterruptedException;
}
