package org.personalcontainers.agent.docker;

import java.util.List;
import java.util.Optional;

/** The containers on this node. */
public interface LocalContainers {
  /** A running container and the ID of its main process. */
  record RunningContainer(String id, long pid, boolean isSwarmTask) {}

  /**
   * The running containers.
   *
   * @param isComplete false if Docker could not be queried about every container
   */
  record Listing(List<RunningContainer> containers, boolean isComplete) {}

  /** An operation on a container, named like Docker's command. */
  enum Operation {
    KILL,
    RESTART,
    START
  }

  Listing running();

  /** Returns the error message if the operation fails. */
  Optional<String> apply(Operation operation, String container);
}
