package org.personalcontainers.core.status;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.StackName;

/** The nodes of the replicated services that have all their tasks. */
public record TaskDistribution(List<Service> services) {
  /**
   * One service.
   *
   * @param nodes the node of each task
   * @param movable false if a task has a host port, is limited per node or runs only once
   * @param binds the sources of its writable bind mounts
   */
  public record Service(
      StackName stack,
      ServiceName name,
      long version,
      Optional<ImageReference> image,
      List<SwarmNodeId> nodes,
      List<String> constraints,
      boolean movable,
      List<String> binds) {}
}
