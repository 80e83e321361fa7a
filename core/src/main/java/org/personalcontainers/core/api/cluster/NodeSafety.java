package org.personalcontainers.core.api.cluster;

import java.util.List;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.FailoverObstacle;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * Whether the cluster keeps working while a node is off.
 *
 * @param reasons why it is not safe
 * @param pinnedServices the services that cannot move to another node; they do not affect {@code
 *     safe}
 * @param movingVolumes the block volumes that move to another node, with their services
 * @param stoppedStacks the stacks that would not come back if the node died now
 */
public record NodeSafety(
    NodeName node,
    boolean safe,
    List<String> reasons,
    List<Service> pinnedServices,
    List<BlockVolumeName> movingVolumes,
    @StoredDefault("[]") List<Stack> stoppedStacks) {
  public NodeSafety {
    reasons = List.copyOf(reasons);
    pinnedServices = List.copyOf(pinnedServices);
    movingVolumes = List.copyOf(movingVolumes);
  }

  /** A stack, and why it does not fail over from the node. */
  public record Stack(StackName name, List<FailoverObstacle> obstacles) {}

  /** A service that stops while the node is off. */
  public record Service(StackName stack, ServiceName service) {}
}
