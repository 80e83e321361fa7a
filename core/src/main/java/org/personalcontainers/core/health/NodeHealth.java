package org.personalcontainers.core.health;

import java.time.Instant;
import org.personalcontainers.core.status.Fact;

/**
 * The measurements of one agent that health checks need and the planner does not.
 *
 * @param time the node's clock when it responded
 * @param version the agent's version
 */
public record NodeHealth(
    Instant time,
    String version,
    Fact<MachineHealth> machine,
    Fact<NetworkHealth> network,
    Fact<StorageHealth> storage) {}
