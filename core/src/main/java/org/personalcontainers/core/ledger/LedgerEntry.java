package org.personalcontainers.core.ledger;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.spec.NetworkName;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.PeerId;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.VolumeId;

/**
 * A change to the ledger. A resource is recorded as pending before the step that creates it is
 * dispatched.
 */
public sealed interface LedgerEntry {
  /** Starts an operation that follows from the spec. See {@code OperationSteps.start}. */
  record OperationStarted(OperationTask task) implements LedgerEntry {}

  /**
   * The operator approved the rest of an operation. Unlike the approval of a step, this does not
   * expire.
   */
  record OperationApproved(OperationId id, String consequence) implements LedgerEntry {}

  /** The volume and its bricks are deleted, so its name can be reused. */
  record VolumeDeleted(VolumeName volume) implements LedgerEntry {}

  record OperationFinished(OperationId id, Operation.State state, Optional<String> message)
      implements LedgerEntry {}

  /**
   * Removes the old node from the cluster and ends its replacement. The leader commits the spec
   * without that node together with this entry.
   */
  record NodeReplaced(OperationId id, NodeName oldNode, String message) implements LedgerEntry {}

  record SwarmPending(NodeName node) implements LedgerEntry {}

  /**
   * The operator approved creating the swarm on another node. Any swarm on the first node is
   * abandoned.
   */
  record SwarmMoved(NodeName from, NodeName to) implements LedgerEntry {}

  /**
   * The operator approved abandoning a swarm that all nodes have left. A new one will be created.
   */
  record SwarmAbandoned(SwarmId lost, NodeName to) implements LedgerEntry {}

  record SwarmCreated(SwarmId id) implements LedgerEntry {}

  /** A lost node was admitted again and has no former swarm or Gluster state. */
  record LostNodeCleared(NodeName node) implements LedgerEntry {}

  record PeerCreated(NodeName node, PeerId id) implements LedgerEntry {}

  /**
   * The operator approved replacing a lost peer UUID with the one that the pool now has for the
   * node.
   */
  record PeerReplaced(NodeName node, PeerId lost, PeerId replacement) implements LedgerEntry {}

  /** Trusts the node's storage key, instead of any earlier one. */
  record StorageKeyCreated(NodeName node, String key) implements LedgerEntry {}

  record StorageTlsChanged(boolean enabled) implements LedgerEntry {}

  record RangeAllocated(NetworkName network, NodeName node, Subnet range) implements LedgerEntry {}

  /** Written again, with new brick numbers, after a failed attempt. */
  record VolumePending(VolumeName volume, List<BrickLocation> bricks) implements LedgerEntry {
    public VolumePending {
      bricks = List.copyOf(bricks);
    }
  }

  record VolumeCreated(VolumeName volume, VolumeId id) implements LedgerEntry {}

  record DirectoryPending(VolumeName volume, BrickLocation location) implements LedgerEntry {}

  record DirectoryCreated(VolumeName volume, NodeName node) implements LedgerEntry {}

  /** A local volume is now a Gluster volume, with this node's directory as its only brick. */
  record DirectoryConverted(VolumeName volume, NodeName node, VolumeId id) implements LedgerEntry {}

  /** The operator approved replacing a lost directory with an empty one. */
  record DirectoryReplaced(VolumeName volume, BrickLocation lost, BrickLocation replacement)
      implements LedgerEntry {}

  record BrickReplacementPending(VolumeName volume, VolumeRecord.BrickReplacement replacement)
      implements LedgerEntry {}

  record BrickReplaced(VolumeName volume) implements LedgerEntry {}

  /** A change to the bricks of an existing volume. */
  sealed interface BrickSetEntry extends LedgerEntry {
    VolumeName volume();
  }

  /**
   * Written again, with new brick numbers, after a failed attempt, and without bricks to cancel.
   *
   * @param superseded the bricks that the new ones will replace
   */
  record BrickAdditionPending(
      VolumeName volume, List<BrickLocation> bricks, List<BrickLocation> superseded)
      implements BrickSetEntry {
    public BrickAdditionPending {
      bricks = List.copyOf(bricks);
      superseded = List.copyOf(superseded);
    }
  }

  /** Gluster has the pending bricks. They are not verified yet. */
  record BricksAdded(VolumeName volume, List<BrickLocation> bricks) implements BrickSetEntry {
    public BricksAdded {
      bricks = List.copyOf(bricks);
    }
  }

  record BricksVerified(VolumeName volume, List<BrickLocation> bricks) implements BrickSetEntry {
    public BricksVerified {
      bricks = List.copyOf(bricks);
    }
  }

  /** Gluster no longer has the bricks. Their directories are kept. */
  record BricksRemoved(VolumeName volume, List<BrickLocation> bricks) implements BrickSetEntry {
    public BricksRemoved {
      bricks = List.copyOf(bricks);
    }
  }

  /** The health checks report exactly these bricks as emptied. */
  record BricksEmptied(VolumeName volume, List<BrickLocation> bricks) implements BrickSetEntry {
    public BricksEmptied {
      bricks = List.copyOf(bricks);
    }
  }

  /** The node has left the Gluster pool. It can join again with any UUID. */
  record PeerDetached(NodeName node, PeerId id) implements LedgerEntry {}
}
