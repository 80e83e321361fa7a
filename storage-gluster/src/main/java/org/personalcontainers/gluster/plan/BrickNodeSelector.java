package org.personalcontainers.gluster.plan;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Selects the nodes that host a volume's bricks, with the arbiter last. */
final class BrickNodeSelector {
  private BrickNodeSelector() {}

  static List<NodeName> of(PlanningInput input, VolumeSpec volume) {
    return switch (input.ledger().volumes().get(volume.name())) {
      case null -> choose(input, volume);
      case VolumeRecord.Pending pending -> nodes(pending.bricks());
      case VolumeRecord.Created created -> {
        BrickLayout layout = BrickLayout.of(input, volume, created);
        yield layout.hasEnoughNodes() ? layout.nodes() : nodes(created.bricks());
      }
      case VolumeRecord.Local local ->
          input
              .ledger()
              .unfinishedReplication(volume.name())
              .map(task -> BrickLayout.of(input, volume, List.of(task.source())).nodes())
              .orElse(List.of());
    };
  }

  private static List<NodeName> choose(PlanningInput input, VolumeSpec volume) {
    List<NodeName> nodes = new ArrayList<>(volume.nodes());
    if (nodes.isEmpty()) {
      input.spec().nodes().keySet().stream()
          .filter(node -> !volume.arbiter().filter(node::equals).isPresent())
          .limit(volume.replicas())
          .forEach(nodes::add);
    }
    volume.arbiter().filter(arbiter -> !nodes.contains(arbiter)).ifPresent(nodes::add);
    return nodes;
  }

  private static List<NodeName> nodes(List<BrickLocation> bricks) {
    return bricks.stream().map(BrickLocation::node).toList();
  }
}
