package org.personalcontainers.core.health;

import java.time.Instant;
import java.util.Optional;
import org.personalcontainers.core.status.AnonymousVolumes;
import org.personalcontainers.core.status.Fact;

/**
 * The measurements of one agent that health checks need and the planner does not.
 *
 * @param time the node's clock when it responded
 * @param version the agent's version
 * @param machine empty until the first measurement after the agent's start has ended
 * @param storage empty until its first measurement has ended
 * @param manager empty if the node runs no manager, or if it did not respond in time
 * @param anonymousVolumes empty until Docker has listed them
 */
public record NodeHealth(
    Instant time,
    String version,
    Optional<Fact<MachineHealth>> machine,
    Fact<NetworkHealth> network,
    Optional<Fact<StorageHealth>> storage,
    Optional<ManagerHealth> manager,
    Optional<AnonymousVolumes> anonymousVolumes) {
  public NodeHealth(
      Instant time,
      String version,
      Optional<Fact<MachineHealth>> machine,
      Fact<NetworkHealth> network,
      Optional<Fact<StorageHealth>> storage,
      Optional<ManagerHealth> manager) {
    this(time, version, machine, network, storage, manager, Optional.empty());
  }
}
