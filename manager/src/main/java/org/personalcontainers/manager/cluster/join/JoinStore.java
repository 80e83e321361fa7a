package org.personalcontainers.manager.cluster.join;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * The access to the store and the reconciler that bootstrap and admission need. Thread-safe.
 * Blocking methods time out within seconds.
 */
public interface JoinStore {
  /** Returns the cluster state, or empty before bootstrap. Does not block. */
  Optional<ClusterState> state();

  /** Returns this manager's Raft role. Does not block. */
  RaftRole raftRole();

  /** Returns all documents in the local store. Does not block. */
  SortedMap<DocumentName, StoredDocument> documents();

  /**
   * Applies a change to the cluster state between two reconcile passes. Succeeds only on the
   * leader.
   */
  CommitResult change(StateChangeRequest change) throws InterruptedException;

  /**
   * Atomically writes documents that are not part of the cluster state. Succeeds only on the
   * leader.
   */
  StoreResult write(List<DocumentWrite> writes);

  /**
   * Creates or reopens the store with this manager as its only member, and commits the writes. The
   * store must be empty.
   *
   * @param address the address at which other nodes reach this one
   * @throws IOException if the store cannot be created; nothing was written
   */
  StoreResult bootstrap(IpAddress address, List<DocumentWrite> writes)
      throws IOException, InterruptedException;

  /** Wakes the reconciler. Does not block. */
  void wake();
}
