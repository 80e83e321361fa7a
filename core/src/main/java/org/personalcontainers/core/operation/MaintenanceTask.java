package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.volume.BrickLocation;

/** The operations that take nodes out of service. */
public sealed interface MaintenanceTask extends OperationTask {
  /**
   * Moves the bricks of a node to another node, and then removes the node from the cluster.
   *
   * @param bricks the old node's bricks at the start
   */
  record ReplaceNode(NodeName oldNode, NodeName newNode, List<BrickLocation> bricks)
      implements MaintenanceTask {
    public ReplaceNode {
      bricks = List.copyOf(bricks);
    }

    @Override
    public String description() {
      return "replace node " + oldNode + " with " + newNode;
    }
  }

  /**
   * Reboots or upgrades one node at a time.
   *
   * @param version the version of Personal Containers to install; empty until the first node has
   *     found the newest one
   * @param schema the version of the stored state, which that version must support
   * @param accepted the findings that do not stop it, each as its code and its subject
   */
  record MaintainNodes(
      Work work,
      Optional<String> version,
      int schema,
      List<String> accepted,
      List<NodeName> nodes,
      Position position)
      implements MaintenanceTask {
    public MaintainNodes {
      accepted = List.copyOf(accepted);
      nodes = List.copyOf(nodes);
    }

    /** What happens on each node. */
    public enum Work {
      REBOOT,
      /** Only Personal Containers. */
      UPGRADE,
      /** All other packages. */
      UPGRADE_OS,
      UPGRADE_ALL;

      public boolean upgradesProduct() {
        return this == UPGRADE || this == UPGRADE_ALL;
      }

      public boolean upgradesOs() {
        return this == UPGRADE_OS || this == UPGRADE_ALL;
      }
    }

    /** The phases of each node, in order. The last one follows the last node. */
    public enum Phase {
      DOWNLOAD,
      CHECK,
      DRAIN,
      INSTALL,
      REBOOT,
      VERIFY,
      HEAL,
      MIGRATE
    }

    /**
     * How far the operation has come.
     *
     * @param bootId the node's boot ID when the phase began
     */
    public record Position(int index, MaintainNodes.Phase phase, Optional<String> bootId) {
      public static Position startOf(int index) {
        return new Position(index, MaintainNodes.Phase.DOWNLOAD, Optional.empty());
      }
    }

    public NodeName node() {
      return nodes.get(position.index);
    }

    public MaintainNodes.Phase phase() {
      return position.phase;
    }

    /** Returns whether the current node must run no tasks. */
    public boolean drains() {
      return phase().compareTo(MaintainNodes.Phase.DRAIN) >= 0
          && phase().compareTo(MaintainNodes.Phase.VERIFY) <= 0;
    }

    /** A reboot does not complete a failed upgrade. */
    @Override
    public boolean isLike(OperationTask other) {
      return other instanceof MaintainNodes task
          && (work == Work.REBOOT) == (task.work == Work.REBOOT);
    }

    public boolean isPending(NodeName node) {
      return nodes.indexOf(node) > position.index;
    }

    public MaintainNodes at(Position next) {
      return new MaintainNodes(work, version, schema, accepted, nodes, next);
    }

    public MaintainNodes at(MaintainNodes.Phase next, Optional<String> bootId) {
      return at(new Position(position.index, next, bootId));
    }

    public MaintainNodes withVersion(String found) {
      return new MaintainNodes(work, Optional.of(found), schema, accepted, nodes, position);
    }

    @Override
    public String description() {
      String where = nodes.size() == 1 ? node().value() : "all nodes";
      String product = "install Personal Containers " + version.orElse("updates");
      return switch (work) {
        case REBOOT -> "reboot " + where;
        case UPGRADE -> product + " on " + where;
        case UPGRADE_OS -> "install OS updates on " + where;
        case UPGRADE_ALL -> product + " and OS updates on " + where;
      };
    }
  }

  /**
   * Stops all stacks and powers off the nodes. It keeps running until the cluster has started
   * again.
   *
   * @param timeoutSeconds how long the containers may take to stop
   * @param bootIds a node is powered off only while it has this boot ID
   * @param problems what the earlier phases did not complete
   */
  record ShutDown(
      int timeoutSeconds,
      ShutDown.Phase phase,
      SortedMap<NodeName, String> bootIds,
      List<String> problems)
      implements MaintenanceTask {
    public ShutDown {
      bootIds = SortedCopies.copy(bootIds);
      problems = List.copyOf(problems);
    }

    /**
     * The phases, in order. All bricks run until all nodes have unmounted, so none misses a write.
     */
    public enum Phase {
      STOP,
      DETACH,
      UNMOUNT,
      POWER_OFF
    }

    /** A node that has begun to unmount powers off even without a leader. */
    public boolean isReversible() {
      return phase.compareTo(ShutDown.Phase.UNMOUNT) < 0;
    }

    @Override
    public String description() {
      return "shut down the cluster";
    }
  }
}
