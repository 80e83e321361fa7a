package org.personalcontainers.core.health;

import java.time.Instant;
import java.util.Optional;
import org.personalcontainers.core.status.Fact;

/**
 * The measurements of one agent that health checks need and the planner does not.
 *
 * @param time the node's clock when it responded
 * @param version the agent's version
 * @param manager empty if the node runs no manager, or if it did not respond in time
 */
public record NodeHealth(
    Instant time,
    String version,
    Fact<MachineHealth> machine,
    Fact<NetworkHealth> network,
    Fact<StorageHealth> storage,
    Optional<ManagerHealth> manager) {
  /** The reason why a part is unknown just after the agent has started. It is not a problem. */
  public static final String NOT_MEASURED_YET = "not measured yet";

  /** Creates the report of a node without a manager. */
  public NodeHealth(
      Instant time,
      String version,
      Fact<MachineHealth> machine,
      Fact<NetworkHealth> network,
      Fact<StorageHealth> storage) {
    this(time, version, machine, network, storage, Optional.empty());
  }
}
