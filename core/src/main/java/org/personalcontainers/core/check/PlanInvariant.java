package org.personalcontainers.core.check;

/** The invariants of a plan. Each constant names a way to violate one. */
public enum PlanInvariant {
  /**
   * A step creates or uses a brick that might contain data or whose number was used before, or
   * replaces an intact brick.
   */
  BRICK_MAY_HOLD_DATA,
  /** A step targets an unreachable node. */
  UNREACHABLE_NODE,
  /** A step depends on a fact that is unknown or has another value. */
  PRECONDITION_NOT_MET,
  /** A Gluster pool transaction is planned while another one is planned or running. */
  TWO_POOL_OPERATIONS,
  /** The plan changes the set of managers and leaves an even number of them. */
  EVEN_MANAGERS,
  /** The plan has more than one disruptive step. */
  TWO_DISRUPTIONS,
  /** A step creates or records a resource that is already recorded or already exists. */
  CREATED_TWICE,
  /** A step creates a resource that the ledger does not list as pending. */
  NOT_IN_LEDGER,
  /** A destructive step has no approval. */
  UNAPPROVED,
  /** Two steps, or a step and a different running job, need the same lock. */
  SHARED_LOCK,
  /** A step has an ID or version that differs from the observed or recorded one. */
  ID_MISMATCH,
  /**
   * A step removes a swarm node that is a manager, is not down, or might still be in use by its
   * machine.
   */
  REMOVED_TOO_EARLY,
  /** A step touches a resource that is not in the spec. */
  NOT_IN_SPEC,
  /** A peer is probed from outside the pool, with missing hosts entries, or without a firewall. */
  PROBE_UNPREPARED,
  /** A pool transaction is planned without quorum, or shortly after a peer became unreachable. */
  POOL_QUORUM_UNCERTAIN,
  /**
   * A disruption could cost the managers or a volume their quorum, or conflicts with a pending
   * heal.
   */
  UNSAFE_DISRUPTION,
  /** A block volume could be written to by two nodes. */
  TWO_WRITERS,
  /** A step mounts a volume that is not started, or writes files where nothing is mounted. */
  INVALID_MOUNT,
  /**
   * A macvlan range is outside its pool or overlaps another node's range, or the swarm's address
   * pool overlaps an address in the spec.
   */
  RANGE_CONFLICT
}
