package org.personalcontainers.manager.store;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The cluster's replicated documents, as one Raft member sees them. Thread-safe. Blocking methods
 * time out after a few seconds. An interrupted call returns {@link StoreResult.Unknown} and keeps
 * the thread's interrupt status.
 */
public interface DocumentStore extends AutoCloseable {
  /**
   * Returns this member's role without blocking. It can be stale; only a commit or a quorum round
   * proves leadership.
   */
  RaftRole role();

  /**
   * Registers a listener until the store is closed. It runs on a store thread after the role or the
   * documents change, and possibly at other times. It must not block or throw.
   */
  void onChange(Runnable listener);

  /**
   * Returns the document as this member has applied it, without blocking. It can be stale; a leader
   * that needs the latest version calls {@link #confirmLeadership} first.
   */
  default Optional<StoredDocument> get(DocumentName name) {
    return Optional.ofNullable(all().get(name));
  }

  /** Returns a consistent view of all documents, with the same staleness as {@link #get}. */
  SortedMap<DocumentName, StoredDocument> all();

  /**
   * Commits the writes atomically as the leader of the given term. Blocks until they are on the
   * disks of a quorum. Nothing is written if the term has ended.
   *
   * <p>A retry with the same revisions is safe: if a commit with the result {@link
   * StoreResult.Unknown} succeeded after all, the retry is a conflict.
   *
   * @throws IllegalArgumentException if there are no writes or a name occurs twice
   */
  StoreResult commit(long term, List<DocumentWrite> writes);

  /**
   * Runs a quorum round, which proves that this member is the leader in the given term and has
   * applied everything acknowledged before the call. Blocks.
   */
  StoreResult confirmLeadership(long term);

  /** Returns the Raft members according to this member. Never blocks. */
  SortedMap<MemberId, MemberAddress> members();

  /**
   * Returns the progress of each follower, or an empty map if this member is not the leader. Never
   * blocks.
   */
  SortedMap<MemberId, FollowerProgress> followers();

  /**
   * Admits a member, or changes its address, and blocks until it has joined. Only the leader can do
   * this, one change at a time. Idempotent: the result is {@link StoreResult.Unknown} until the
   * member has joined.
   *
   * <p>Never add an ID again after its disk was lost. A new disk requires a new ID.
   */
  StoreResult add(MemberId member, MemberAddress address);

  /**
   * Removes a member, which does not have to be running. Blocks. Idempotent.
   *
   * <p>The leader cannot remove itself. It steps down and returns {@link StoreResult.NotLeader},
   * and the next leader can remove it. If the others elect no leader, it is elected again after a
   * while.
   */
  StoreResult remove(MemberId member);

  @Override
  void close();
}
