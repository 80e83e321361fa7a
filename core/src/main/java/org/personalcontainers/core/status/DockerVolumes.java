package org.personalcontainers.core.status;

import java.util.List;
import java.util.Optional;

/** The named Docker volumes of one node. Anonymous volumes are omitted. */
public record DockerVolumes(List<Volume> volumes) {
  public DockerVolumes {
    volumes = List.copyOf(volumes);
  }

  /**
   * One volume.
   *
   * @param stack the stack that created it
   * @param local false if it has a driver or options, so that its data can be elsewhere
   * @param sizeBytes empty unless sizes were requested
   * @param inUse whether a running container mounts it
   */
  public record Volume(
      String name,
      Optional<String> stack,
      boolean local,
      Optional<Long> sizeBytes,
      boolean inUse) {}
}
