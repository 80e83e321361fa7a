package org.personalcontainers.manager.cluster.node;

import java.util.List;
import java.util.function.Predicate;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.status.SwarmNode;

/**
 * Finds the services whose constraints or named volumes allow only one node.
 *
 * @param node the node's swarm entries; there are several if it has rejoined
 * @param others the other active nodes
 */
record PinnedServices(List<SwarmNode> node, List<SwarmNode> others) {

  PinnedServices {
    node = List.copyOf(node);
    others = List.copyOf(others);
  }

  List<ServiceName> in(RenderedStack stack) {
    return ComposeYaml.services(stack).filter(this::isPinned).map(ComposeService::name).toList();
  }

  private boolean isPinned(ComposeService service) {
    PlacementConstraints constraints =
        new PlacementConstraints(
            service.metadata().constraints().stream()
                .filter(constraint -> !constraint.contains(BlockVolumeName.LABEL_PREFIX))
                .toList());
    Predicate<SwarmNode> canRun =
        member ->
            constraints.allow(member)
                && NamedVolumes.node(service).map(member.hostname()::equals).orElse(true);
    return node.stream().anyMatch(canRun) && others.stream().noneMatch(canRun);
  }
}
