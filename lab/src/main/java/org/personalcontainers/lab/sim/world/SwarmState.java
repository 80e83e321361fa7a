package org.personalcontainers.lab.sim.world;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SortedCopies;

/** The swarm state that a Docker daemon has on disk. */
sealed interface SwarmState {
  record Outside() implements SwarmState {}

  /**
   * The daemon is a swarm member.
   *
   * @param raft a manager's replica of the swarm state
   */
  record Member(SwarmNodeId id, SwarmId swarm, SwarmRole role, Optional<Raft> raft)
      implements SwarmState {
    Member with(Raft newer) {
      return new Member(id, swarm, role, Optional.of(newer));
    }
  }

  /** The daemon keeps trying to join. */
  record Joining(IpAddress advertise, IpAddress remote, JoinToken token) implements SwarmState {}

  /** The power failed during swarm init. The swarm looks normal, but no node can join it. */
  record PartlyInitialized(SwarmStatus state) implements SwarmState {}

  /** The other managers will never accept this node as a manager again. */
  record Evicted(SwarmNodeId id) implements SwarmState {}

  /**
   * The replicated state of a swarm.
   *
   * @param voters the managers in the Raft group, which can lag behind the manager roles
   * @param evicted the managers that were removed from Raft without their knowledge and cannot
   *     rejoin
   * @param released the managers that were removed from Raft and know it; after a disk rollback
   *     they are notified again
   */
  record Raft(
      SwarmStatus state,
      SortedSet<SwarmNodeId> voters,
      SortedSet<SwarmNodeId> evicted,
      SortedSet<SwarmNodeId> released) {
    public Raft {
      voters = SortedCopies.copy(voters);
      evicted = SortedCopies.copy(evicted);
      released = SortedCopies.copy(released);
    }

    Raft with(SwarmStatus newer) {
      return new Raft(newer, voters, evicted, released);
    }

    Raft adding(SwarmNodeId id) {
      return new Raft(next(), with(voters, id), evicted, without(released, id));
    }

    Raft releasing(SwarmNodeId id) {
      return new Raft(next(), without(voters, id), evicted, with(released, id));
    }

    Raft evicting(SwarmNodeId id) {
      return new Raft(next(), without(voters, id), with(evicted, id), released);
    }

    /** The other managers are evicted, and count as workers until they are removed. */
    Raft onlyVoter(SwarmNodeId id) {
      Raft raft = this;
      for (SwarmNodeId other : without(voters, id)) {
        raft = raft.evicting(other);
        raft =
            raft.with(
                SwarmMembers.changed(raft.state(), other, node -> node.withRole(SwarmRole.WORKER)));
      }
      return raft;
    }

    /** A membership change is a log entry too, so a replica without it is older. */
    private SwarmStatus next() {
      return new SwarmStatus(
          state.id(),
          state.asOf() + 1,
          state.heartbeat(),
          state.version(),
          state.nodes(),
          state.networks(),
          state.stacks());
    }

    private static SortedSet<SwarmNodeId> with(SortedSet<SwarmNodeId> ids, SwarmNodeId id) {
      TreeSet<SwarmNodeId> result = new TreeSet<>(ids);
      result.add(id);
      return result;
    }

    private static SortedSet<SwarmNodeId> without(SortedSet<SwarmNodeId> ids, SwarmNodeId id) {
      TreeSet<SwarmNodeId> result = new TreeSet<>(ids);
      result.remove(id);
      return result;
    }

    boolean wasRemoved(SwarmNodeId id) {
      return evicted.contains(id) || released.contains(id);
    }
  }
}
