package org.personalcontainers.gluster.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * The bricks that the spec wants for an existing volume.
 *
 * @param replicaNodes fewer than the spec's replica count while the cluster has too few nodes
 */
public record BrickLayout(VolumeSpec spec, List<NodeName> replicaNodes) {
  public BrickLayout {
    replicaNodes = List.copyOf(replicaNodes);
  }

  /**
   * If the spec lists no nodes, bricks stay on their nodes unless a node is being replaced. Further
   * bricks go to pool members first.
   */
  public static BrickLayout of(PlanningInput input, VolumeSpec spec, VolumeRecord.Created created) {
    return of(
        input,
        spec,
        Stream.concat(created.bricks().stream(), created.brickChanges().adding().stream())
            .map(BrickLocation::node)
            .toList());
  }

  /** Returns the layout for a volume that has bricks on the given nodes. */
  public static BrickLayout of(PlanningInput input, VolumeSpec spec, List<NodeName> current) {
    if (!spec.nodes().isEmpty()) {
      return new BrickLayout(spec, spec.nodes());
    }
    Stream<NodeName> others =
        input.spec().nodes().keySet().stream()
            .sorted(Comparator.comparing(node -> !input.ledger().peers().containsKey(node)));
    return new BrickLayout(
        spec,
        Stream.concat(current.stream(), others)
            .map(node -> successor(input, node))
            .filter(node -> !spec.arbiter().equals(Optional.of(node)))
            .distinct()
            .limit(spec.replicas())
            .toList());
  }

  /** Returns the node that is replacing this one, or the node itself. */
  static NodeName successor(PlanningInput input, NodeName node) {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof MaintenanceTask.ReplaceNode task
          && task.oldNode().equals(node)) {
        return task.newNode();
      }
    }
    return node;
  }

  /** Returns the nodes, with the arbiter last. */
  public List<NodeName> nodes() {
    return Stream.concat(replicaNodes.stream(), spec.arbiter().stream()).toList();
  }

  boolean hasEnoughNodes() {
    return replicaNodes.size() == spec.replicas();
  }

  /** Returns whether the brick is on the right node and in the right directory for its role. */
  public boolean wants(BrickLocation brick, boolean arbiter) {
    return brick.root().equals(spec.brickRoot())
        && (arbiter
            ? spec.arbiter().equals(Optional.of(brick.node()))
            : replicaNodes.contains(brick.node()));
  }
}
