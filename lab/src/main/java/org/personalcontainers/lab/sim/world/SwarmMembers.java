package org.personalcontainers.lab.sim.world;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNode.State;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.lab.sim.world.SwarmLeadership.Contact;
import org.personalcontainers.lab.sim.world.SwarmLeadership.Contact.Liveness;

/** Simulates how the swarm leader tracks its members and how role changes reach them. */
final class SwarmMembers {
  private static final long RESPONSE_DELAY = 1_000;
  private static final int MISSED_HEARTBEATS = 3;
  private static final int GRACE_HEARTBEATS = 6;

  private final World world;
  private final Swarms swarms;

  SwarmMembers(World world, Swarms swarms) {
    this.world = world;
    this.swarms = swarms;
  }

  /** A new leader starts with the state of every node unknown. */
  void takeOver(SwarmLeadership leadership) {
    swarms.commit(
        leadership,
        observed -> {
          SwarmStatus updated = observed;
          for (SwarmNodeId id : observed.nodes().keySet()) {
            updated = changed(updated, id, node -> node.withState(State.UNKNOWN));
          }
          return updated;
        });
  }

  void settle(SwarmLeadership leadership) {
    SwarmStatus observed = leadership.state();
    Map<SwarmNodeId, Contact> contacts = leadership.contacts();
    contacts.keySet().retainAll(observed.nodes().keySet());
    for (SwarmNodeId id : observed.nodes().keySet()) {
      Liveness liveness = liveness(leadership, id);
      Contact contact = contacts.get(id);
      if (contact == null) {
        Contact first = new Contact(liveness);
        contacts.put(id, first);
        scheduleStateChange(leadership, id, first, liveness, GRACE_HEARTBEATS);
      } else if (contact.liveness() != liveness) {
        scheduleStateChange(leadership, id, contact, liveness, MISSED_HEARTBEATS);
      }
    }
    if (hasRoleChanges(leadership) && leadership.scheduleRoleChanges()) {
      world.after(RESPONSE_DELAY, () -> applyRoleChanges(leadership));
    }
  }

  private Liveness liveness(SwarmLeadership leadership, SwarmNodeId id) {
    Optional<Machine> machine = machine(id).filter(reachable -> reachable.dockerd().isActive());
    if (machine.isEmpty() || usesLocalManager(leadership, machine.get())) {
      return Liveness.UNREACHABLE;
    }
    if (world.connected(leadership.leader(), machine.get())) {
      return Liveness.REACHABLE;
    }
    boolean reachable =
        swarms.followers(leadership).stream()
            .anyMatch(manager -> world.connected(manager, machine.get()));
    return reachable ? Liveness.REACHABLE : Liveness.UNREACHABLE;
  }

  /**
   * A manager node contacts only its local manager. Another leader, restored from an old image, can
   * neither reach it nor change its role, unless it notifies that manager of its removal from Raft.
   */
  private boolean usesLocalManager(SwarmLeadership leadership, Machine machine) {
    return member(machine)
        .filter(member -> member.raft().isPresent())
        .filter(member -> !leadership.raft().wasRemoved(member.id()))
        .filter(member -> !swarms.followers(leadership).contains(machine))
        .isPresent();
  }

  private Optional<Machine> machine(SwarmNodeId id) {
    for (Machine machine : world.all()) {
      if (machine.disks().swarmState instanceof SwarmState.Member member
          && member.id().equals(id)) {
        return Optional.of(machine);
      }
    }
    return Optional.empty();
  }

  /** A node that has never contacted this leader gets a longer timeout. */
  private void scheduleStateChange(
      SwarmLeadership leadership,
      SwarmNodeId id,
      Contact contact,
      Liveness liveness,
      int heartbeats) {
    long change = contact.change(liveness);
    State next = liveness == Liveness.REACHABLE ? State.READY : State.DOWN;
    long delay =
        liveness == Liveness.REACHABLE
            ? RESPONSE_DELAY
            : heartbeats * leadership.state().heartbeat().toMillis();
    world.after(
        delay,
        () -> {
          boolean unchanged = contact.isCurrent(change) && leadership.contacts().get(id) == contact;
          if (unchanged && swarms.leadership(leadership.leader()).equals(Optional.of(leadership))) {
            report(leadership, id, next);
          }
        });
  }

  private void report(SwarmLeadership leadership, SwarmNodeId id, State state) {
    SwarmNode node = leadership.state().nodes().get(id);
    if (node == null || node.state() == state) {
      return;
    }
    if (state == State.READY && node.isUnregistered()) {
      machine(id).ifPresent(machine -> register(leadership, id, machine));
    } else {
      swarms.commit(leadership, observed -> changed(observed, id, n -> n.withState(state)));
    }
  }

  /** The node reports its hostname, address and role. */
  void register(SwarmLeadership leadership, SwarmNodeId id, Machine machine) {
    swarms.commit(
        leadership,
        observed ->
            changed(
                observed,
                id,
                node ->
                    new SwarmNode(
                        id,
                        machine.name(),
                        machine.address(),
                        member(machine).map(SwarmState.Member::role).orElse(node.role()),
                        node.availability(),
                        node.labels(),
                        State.READY,
                        node.version())));
  }

  private boolean hasRoleChanges(SwarmLeadership leadership) {
    return leadership.state().nodes().values().stream()
            .anyMatch(node -> needsRoleChange(leadership, node))
        || leadership.raft().voters().stream()
            .anyMatch(id -> !leadership.state().nodes().containsKey(id));
  }

  /** Returns true if the node has not taken its desired role yet and can do so now. */
  private boolean needsRoleChange(SwarmLeadership leadership, SwarmNode node) {
    boolean votes = leadership.raft().voters().contains(node.id());
    boolean shouldVote = node.role() == SwarmRole.MANAGER;
    boolean reachable = isReachable(leadership, node.id());
    if (votes != shouldVote) {
      return votes ? canRemoveVoter(leadership, node.id()) : reachable;
    }
    return reachable
        && machine(node.id())
            .flatMap(SwarmMembers::member)
            .filter(m -> m.role() != node.role())
            .isPresent();
  }

  private static Optional<SwarmState.Member> member(Machine machine) {
    return machine.disks().swarmState instanceof SwarmState.Member member
        ? Optional.of(member)
        : Optional.empty();
  }

  private static boolean isReachable(SwarmLeadership leadership, SwarmNodeId id) {
    Contact contact = leadership.contacts().get(id);
    return contact != null && contact.liveness() == Liveness.REACHABLE;
  }

  /** Returns true if Raft keeps a reachable majority without this voter. */
  private boolean canRemoveVoter(SwarmLeadership leadership, SwarmNodeId id) {
    int remaining = leadership.raft().voters().size() - 1;
    long reachable =
        swarms.followers(leadership).stream()
            .filter(machine ->
                !(machine.disks().swarmState instanceof SwarmState.Member member)
                    || !member.id().equals(id))
            .count();
    return reachable * 2 > remaining;
  }

  private void applyRoleChanges(SwarmLeadership leadership) {
    leadership.finishRoleChanges();
    if (!swarms.leadership(leadership.leader()).equals(Optional.of(leadership))) {
      return;
    }
    for (SwarmNode node : leadership.state().nodes().values()) {
      boolean isStillLeader =
          swarms.leadership(leadership.leader()).equals(Optional.of(leadership));
      if (isStillLeader && needsRoleChange(leadership, node)) {
        applyRole(leadership, node);
      }
    }
    world.changed();
  }

  private void applyRole(SwarmLeadership leadership, SwarmNode node) {
    switch (node.role()) {
      case MANAGER -> addVoter(leadership, node.id());
      case WORKER -> removeVoter(leadership, node.id());
    }
  }

  /** A manager can vote before it has reported its hostname. */
  void promote(SwarmLeadership leadership, SwarmNodeId id) {
    swarms.commit(
        leadership, observed -> changed(observed, id, node -> node.withRole(SwarmRole.MANAGER)));
    addVoter(leadership, id);
  }

  private void addVoter(SwarmLeadership leadership, SwarmNodeId id) {
    machine(id).ifPresent(machine -> addVoter(leadership, id, machine));
  }

  private void addVoter(SwarmLeadership leadership, SwarmNodeId id, Machine machine) {
    if (!(machine.disks().swarmState instanceof SwarmState.Member member)) {
      return;
    }
    SwarmState.Raft raft = leadership.raft();
    if (raft.evicted().contains(id)) {
      machine.disks().swarmState = new SwarmState.Evicted(id);
      return;
    }
    SwarmState.Raft updated = raft.adding(id);
    machine.disks().swarmState =
        new SwarmState.Member(id, member.swarm(), SwarmRole.MANAGER, Optional.of(updated));
    swarms.replicate(leadership, updated);
  }

  private void removeVoter(SwarmLeadership leadership, SwarmNodeId id) {
    SwarmState.Raft raft = leadership.raft();
    boolean reachable = isReachable(leadership, id);
    if (raft.voters().contains(id)) {
      swarms.replicate(leadership, reachable ? raft.releasing(id) : raft.evicting(id));
    }
    if (reachable) {
      machine(id).ifPresent(machine -> demote(machine, id));
    }
  }

  private static void demote(Machine machine, SwarmNodeId id) {
    if (machine.disks().swarmState instanceof SwarmState.Member member) {
      machine.disks().swarmState =
          new SwarmState.Member(id, member.swarm(), SwarmRole.WORKER, Optional.empty());
    }
  }

  /**
   * Returns the swarm state with one member changed. The member's version is the index of the
   * change.
   */
  static SwarmStatus changed(
      SwarmStatus observed, SwarmNodeId id, UnaryOperator<SwarmNode> change) {
    SwarmNode node = observed.nodes().get(id);
    if (node == null) {
      return observed;
    }
    long number = observed.asOf() + 1;
    return observed.withNode(versioned(change.apply(node), number));
  }

  static SwarmNode versioned(SwarmNode node, long version) {
    return new SwarmNode(
        node.id(),
        node.hostname(),
        node.address(),
        node.role(),
        node.availability(),
        node.labels(),
        node.state(),
        version);
  }
}
