package org.personalcontainers.core.status;

import java.util.Optional;
import org.personalcontainers.core.value.IpAddress;

/** A node's swarm membership, as reported by its own Docker daemon. */
public sealed interface SwarmMembership {
  /** The node is not in a swarm. */
  record Inactive() implements SwarmMembership {}

  /**
   * The node is in a swarm. Only a swarm manager reports the swarm ID.
   *
   * @param address the advertise address that the node joined with, which other nodes still use for
   *     overlay traffic even if the node's address has changed; empty if Docker reports no valid
   *     address
   */
  record Member(
      SwarmNodeId id, SwarmRole role, Optional<SwarmId> swarm, Optional<IpAddress> address)
      implements SwarmMembership {
    /** Creates a membership without an advertise address. */
    public Member(SwarmNodeId id, SwarmRole role, Optional<SwarmId> swarm) {
      this(id, role, swarm, Optional.empty());
    }
  }

  /**
   * An incomplete swarm join or init, which must be aborted before another attempt. Docker also
   * reports "pending" for a member whose swarm has no leader, but that case is an unknown fact
   * here.
   */
  record Pending(String reason) implements SwarmMembership {}

  /**
   * Docker rejected its certificates while the clock was wrong, and must be restarted. Reported
   * only once the clock is correct; until then the membership is unknown.
   */
  record ClockSkew(String reason) implements SwarmMembership {}

  /**
   * A swarm manager that was restored from an old disk image and has lost Raft entries that it had
   * acknowledged. Its Docker daemon crashes whenever the swarm leader contacts it, and recovers
   * once it is demoted.
   */
  record RolledBack(SwarmNodeId id, String reason) implements SwarmMembership {}
}
