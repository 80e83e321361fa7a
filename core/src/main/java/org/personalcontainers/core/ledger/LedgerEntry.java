package org.personalcontainers.core.ledger;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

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

  /** The operation enters its next phase. */
  record OperationAdvanced(OperationId id, DataTask.Phase phase) implements LedgerEntry {}

  /** The next job of a backup operation has succeeded or failed. */
  record JobFinished(JobId job, JobStatus outcome) implements LedgerEntry {}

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

  /** A change to the block volumes. */
  sealed interface BlockEntry extends LedgerEntry {
    /** Returns what the entry changes. A plan has one entry for each subject. */
    String subject();

    String description();
  }

  /** The node may attach the volume. */
  record BlockAssigned(BlockVolumeName volume, StackName stack, NodeName node, long generation)
      implements BlockEntry {
    @Override
    public String subject() {
      return "block volume " + volume;
    }

    @Override
    public String description() {
      return "that " + node + " holds " + subject();
    }
  }

  record BlockCreated(BlockVolumeName volume) implements BlockEntry {
    @Override
    public String subject() {
      return "block volume " + volume;
    }

    @Override
    public String description() {
      return "that " + subject() + " was created";
    }
  }

  /** The node has confirmed the detach, or a quorum of bricks has confirmed its fence. */
  record BlockReleased(BlockVolumeName volume, NodeName node, long generation, boolean fenced)
      implements BlockEntry {
    @Override
    public String subject() {
      return "block volume " + volume;
    }

    @Override
    public String description() {
      return "that " + node + " no longer holds " + subject();
    }
  }

  /** The image is deleted, so the name can be reused. */
  record BlockDeleted(BlockVolumeName volume) implements BlockEntry {
    @Override
    public String subject() {
      return "block volume " + volume;
    }

    @Override
    public String description() {
      return "that " + subject() + " was deleted";
    }
  }

  /** Exactly these nodes must be kept away from the bricks. */
  record FenceChanged(SortedSet<NodeName> nodes, long generation) implements BlockEntry {
    public FenceChanged {
      nodes = SortedCopies.copy(nodes);
    }

    @Override
    public String subject() {
      return "fence";
    }

    @Override
    public String description() {
      return nodes.isEmpty() ? "that no node is fenced" : "the fenced nodes " + nodes;
    }
  }
}
