package org.personalcontainers.core.api;

import java.util.List;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;

/**
 * Whether the cluster keeps working while a node is off.
 *
 * @param reasons why it is not safe
 * @param pinnedServices the services that cannot move to another node; they do not affect {@code
 *     safe}
 * @param movingVolumes the block volumes that move to another node, with their services
 */
public record NodeSafety(
    NodeName node,
    boolean safe,
    List<String> reasons,
    List<Service> pinnedServices,
    List<BlockVolumeName> movingVolumes) {
  public NodeSafety {
    reasons = List.copyOf(reasons);
    pinnedServices = List.copyOf(pinnedServices);
    movingVolumes = List.copyOf(movingVolumes);
  }

  /** A service that stops while the node is off. */
  public record Service(StackName stack, ServiceName service) {}
}
