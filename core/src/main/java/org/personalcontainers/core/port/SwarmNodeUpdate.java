package org.personalcontainers.core.port;

import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmRole;

/** A change to one property of a swarm node. */
public sealed interface SwarmNodeUpdate {

  record ToAvailability(Availability availability) implements SwarmNodeUpdate {}

  record ToRole(SwarmRole role) implements SwarmNodeUpdate {}
}
