package org.personalcontainers.core.status;

import java.util.List;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.value.StackName;

/** The anonymous volumes of a node's running tasks that are not empty. */
public record AnonymousVolumes(List<Volume> volumes) {
  public AnonymousVolumes {
    volumes = List.copyOf(volumes);
  }

  /**
   * A volume that swarm deletes with its task.
   *
   * @param path where the container has it
   * @param id its name in Docker
   */
  public record Volume(SwarmServiceName service, String path, String id) {}

  /** Asks a node to make the files of a volume those of a new named volume. */
  public record Rename(String id, StackName stack, String name) {}
}
