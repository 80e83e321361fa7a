package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.VolumeName;

/** What an operation does: its type, targets and parameters. It is stored in the ledger. */
public sealed interface OperationTask {
  /** Returns an imperative phrase, such as "delete volume media". */
  String description();

  default OperationScope scope() {
    return switch (this) {
      case HealFiles task -> new OperationScope.OfVolume(task.name());
      case ResolveSplitBrain task -> new OperationScope.OfVolume(task.name());
      case DeleteVolume task -> new OperationScope.OfVolume(task.name());
      case ReplicateVolume task -> new OperationScope.OfVolume(task.name());
      case ChangeBricks task -> new OperationScope.OfVolume(task.name());
      case ReplaceNode task -> new OperationScope.OfNode(task.oldNode());
      case SwitchStorageTls _, RecoverCluster _ -> new OperationScope.OfCluster();
    };
  }

  /** Returns the volume, if that is the scope. */
  default Optional<VolumeName> volume() {
    return scope() instanceof OperationScope.OfVolume(VolumeName name)
        ? Optional.of(name)
        : Optional.empty();
  }

  /** Returns whether the other task has the same type and scope. */
  default boolean isLike(OperationTask other) {
    return getClass().equals(other.getClass()) && scope().equals(other.scope());
  }

  /** Returns whether the user can cancel it now. Canceling stops its jobs and undoes nothing. */
  default boolean cancelable(Ledger ledger) {
    return switch (this) {
      case HealFiles _, ResolveSplitBrain _, DeleteVolume _, ChangeBricks _, ReplaceNode _ -> true;
      case ReplicateVolume task -> ledger.volumes().get(task.name()) instanceof VolumeRecord.Local;
      // In the last phase, canceling only starts the services without waiting for all mounts.
      case SwitchStorageTls task -> ledger.usesStorageTls() == task.enabled();
      case RecoverCluster _ -> false;
    };
  }

  /**
   * Returns whether a planner needs an approval to start it. Prefer this to an approval for a later
   * step, which the user may have to wait hours for.
   */
  default boolean needsApproval() {
    return false;
  }

  /** Turns TLS on or off for all of Gluster. */
  record SwitchStorageTls(boolean enabled) implements OperationTask {
    @Override
    public String description() {
      return "turn storage TLS "
          + (enabled ? "on" : "off")
          + " (the services that use a replicated volume stop for about a minute)";
    }

    @Override
    public boolean needsApproval() {
      return true;
    }
  }

  /** Returns the task without large parameters that a finished operation does not need. */
  default OperationTask forHistory() {
    return this;
  }

  /**
   * Heals a volume and waits until no file is pending.
   *
   * @param full whether to check all files, and not only those that Gluster knows to be outdated
   */
  record HealFiles(VolumeName name, boolean full) implements OperationTask {
    @Override
    public String description() {
      return (full ? "fully heal volume " : "heal volume ") + name;
    }
  }

  /**
   * Saves the versions of files in split-brain that are not kept, and then overwrites them.
   *
   * @param saveAs the name of the directory for the saved versions
   */
  record ResolveSplitBrain(VolumeName name, String saveAs, List<SplitBrainChoice> files)
      implements OperationTask {
    public ResolveSplitBrain {
      files = List.copyOf(files);
    }

    @Override
    public String description() {
      return "resolve split-brain in volume " + name;
    }

    @Override
    public OperationTask forHistory() {
      return new ResolveSplitBrain(name, saveAs, List.of());
    }
  }

  /** Deletes a volume that is no longer in the spec, with all its data. */
  record DeleteVolume(VolumeName name) implements OperationTask {
    @Override
    public String description() {
      return "delete volume " + name;
    }
  }

  /**
   * Makes the swarm and the volumes work without the lost nodes. The running operation is the
   * operator's approval of the forced steps.
   *
   * @param survivors the remaining nodes, starting with the one that has the recovered Raft store
   */
  record RecoverCluster(List<NodeName> survivors, SortedSet<NodeName> lostNodes)
      implements OperationTask {
    public RecoverCluster {
      survivors = List.copyOf(survivors);
      lostNodes = SortedCopies.copy(lostNodes);
      if (survivors.isEmpty()) {
        throw new IllegalArgumentException("a recovery requires a surviving node");
      }
    }

    @Override
    public String description() {
      return lostNodes.isEmpty()
          ? "recover the cluster"
          : lostNodes.stream()
              .map(NodeName::value)
              .collect(Collectors.joining(", ", "recover the cluster without ", ""));
    }
  }

  /**
   * Turns a local volume into a replicated one. The running operation is the operator's approval of
   * one restart of the services that use it.
   *
   * @param source the node whose directory becomes the first brick
   * @param directories each node's local directory; none of them is deleted
   */
  record ReplicateVolume(
      VolumeName name, NodeName source, SortedMap<NodeName, HostPath> directories)
      implements OperationTask {
    public ReplicateVolume {
      directories = SortedCopies.copy(directories);
    }

    /**
     * Returns the task of the volume's latest replication, unless it has succeeded or was canceled.
     */
    public static Optional<ReplicateVolume> unfinished(Ledger ledger, VolumeName volume) {
      return ledger.operations().unfinished().reversed().stream()
          .filter(
              operation ->
                  operation.task() instanceof ReplicateVolume task && task.name.equals(volume))
          .findFirst()
          .filter(
              operation ->
                  operation.isRunning()
                      || (operation.state() == Operation.State.FAILED
                          && ledger.volumes().get(volume) instanceof VolumeRecord.Created))
          .map(operation -> (ReplicateVolume) operation.task());
    }

    @Override
    public String description() {
      return "replicate volume " + name;
    }
  }

  /**
   * Adds, moves and removes bricks until the volume matches the spec.
   *
   * @param before the bricks at the start, to report the directories that are no longer used
   */
  record ChangeBricks(VolumeName name, List<BrickLocation> before) implements OperationTask {
    public ChangeBricks {
      before = List.copyOf(before);
    }

    @Override
    public String description() {
      return "change the bricks of volume " + name;
    }
  }

  /**
   * Moves the bricks of a node to another node, and then removes the node from the cluster.
   *
   * @param bricks the old node's bricks at the start
   */
  record ReplaceNode(NodeName oldNode, NodeName newNode, List<BrickLocation> bricks)
      implements OperationTask {
    public ReplaceNode {
      bricks = List.copyOf(bricks);
    }

    @Override
    public String description() {
      return "replace node " + oldNode + " with " + newNode;
    }
  }
}
