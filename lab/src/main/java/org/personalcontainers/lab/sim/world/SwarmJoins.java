package org.personalcontainers.lab.sim.world;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/** Simulates swarm init and swarm join, including joins that complete in the background. */
final class SwarmJoins {
  private static final long TIMEOUT = 20_000;
  private static final long RETRY_DELAY = 2_000;
  private static final Duration HEARTBEAT = Duration.ofSeconds(5);

  private final World world;
  private final Swarms swarms;
  private final Set<Machine> scheduled = new HashSet<>();

  SwarmJoins(World world, Swarms swarms) {
    this.world = world;
    this.swarms = swarms;
  }

  /** Leaves the state that results from a power cut during swarm init. */
  void initPartly(Machine machine, IpAddress advertise) {
    machine.disks().swarmState =
        new SwarmState.PartlyInitialized(singleNodeSwarm(machine, advertise));
  }

  void init(Machine machine, IpAddress advertise, Subnet pool) {
    SwarmStatus observed = singleNodeSwarm(machine, advertise);
    SwarmNodeId id = observed.nodes().firstKey();
    SwarmState.Raft raft =
        new SwarmState.Raft(observed, new TreeSet<>(Set.of(id)), new TreeSet<>(), new TreeSet<>());
    machine.disks().swarmState =
        new SwarmState.Member(id, observed.id(), SwarmRole.MANAGER, Optional.of(raft));
    swarms.create(machine, observed.id(), pool);
  }

  private SwarmStatus singleNodeSwarm(Machine machine, IpAddress advertise) {
    SwarmNodeId id = new SwarmNodeId(world.nextId("member"));
    SwarmId swarm = new SwarmId(world.nextId("swarm"));
    SwarmNode first =
        new SwarmNode(
            id,
            machine.name(),
            advertise,
            SwarmRole.MANAGER,
            Availability.ACTIVE,
            new TreeMap<>(),
            SwarmNode.State.READY,
            0);
    TreeMap<SwarmNodeId, SwarmNode> nodes = new TreeMap<>();
    nodes.put(id, SwarmMembers.versioned(first, 1));
    return new SwarmStatus(swarm, 1, HEARTBEAT, 1, nodes, new TreeMap<>());
  }

  DaemonResult join(Machine machine, SwarmState.Joining joining) {
    if (machine.isClockWrong()) {
      return new DaemonResult.Rejected("x509: certificate has expired or is not yet valid");
    }
    Optional<SwarmLeadership> leadership = leadership(machine, joining);
    if (leadership.isEmpty()) {
      machine.addElapsed(TIMEOUT);
      machine.effect("pending join", () -> machine.disks().swarmState = joining);
      return new DaemonResult.Indeterminate(
          "Timeout was reached before node joined. The attempt continues in the background");
    }
    Optional<SwarmRole> role = roleFor(joining.token(), leadership.get().state().id());
    if (role.isEmpty()) {
      return new DaemonResult.Rejected("remote CA does not match fingerprint");
    }
    complete(machine, leadership.get(), role.get(), machine::effect);
    return new DaemonResult.Done();
  }

  /** Returns the remote's leadership if the remote is reachable and has a leader. */
  private Optional<SwarmLeadership> leadership(Machine machine, SwarmState.Joining joining) {
    return world
        .at(joining.remote())
        .filter(remote -> world.connected(machine, remote))
        .flatMap(swarms::leadership);
  }

  void retry(Machine machine) {
    if (machine.dockerd().isActive()
        && machine.disks().swarmState instanceof SwarmState.Joining joining
        && leadership(machine, joining).isPresent()
        && scheduled.add(machine)) {
      world.after(RETRY_DELAY, () -> tryAgain(machine));
    }
  }

  private void tryAgain(Machine machine) {
    scheduled.remove(machine);
    if (!machine.dockerd().isActive()
        || !(machine.disks().swarmState instanceof SwarmState.Joining joining)) {
      return;
    }
    leadership(machine, joining).ifPresent(leadership -> joinLate(machine, joining, leadership));
  }

  private void joinLate(Machine machine, SwarmState.Joining joining, SwarmLeadership leadership) {
    roleFor(joining.token(), leadership.state().id())
        .ifPresent(role ->
            complete(
                machine,
                leadership,
                role,
                (description, change) -> {
                  change.run();
                  world.changed();
                }));
  }

  private void complete(
      Machine machine,
      SwarmLeadership leadership,
      SwarmRole role,
      BiConsumer<String, Runnable> effect) {
    SwarmNodeId id = new SwarmNodeId(world.nextId("member"));
    SwarmNode node = SwarmNode.unregistered(id);
    SwarmId swarm = leadership.state().id();
    effect.accept(
        "node in the swarm's store",
        () -> swarms.commit(leadership, observed -> with(observed, node)));
    effect.accept(
        "swarm membership",
        () ->
            machine.disks().swarmState = new SwarmState.Member(id, swarm, role, Optional.empty()));
    if (role == SwarmRole.MANAGER) {
      effect.accept("Raft membership", () -> swarms.members().promote(leadership, id));
    }
    if (swarms.leadership(leadership.leader()).equals(Optional.of(leadership))) {
      swarms.members().register(leadership, id, machine);
    }
  }

  private static SwarmStatus with(SwarmStatus observed, SwarmNode node) {
    return observed.withNode(SwarmMembers.versioned(node, observed.asOf() + 1));
  }

  static JoinToken token(SwarmId swarm, SwarmRole role) {
    return new JoinToken("SWMTKN-1-" + swarm + "-" + role);
  }

  private static Optional<SwarmRole> roleFor(JoinToken token, SwarmId swarm) {
    for (SwarmRole role : SwarmRole.values()) {
      if (token(swarm, role).equals(token)) {
        return Optional.of(role);
      }
    }
    return Optional.empty();
  }
}
