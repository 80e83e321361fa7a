package org.personalcontainers.lab.sim.world;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.Subnet;

/** Simulates leader election and replication in all swarms. */
final class Swarms {
  private static final long ELECTION_DELAY = 10_000;
  private static final long SINGLE_VOTER_ELECTION_DELAY = 1_000;

  private final World world;
  private final SwarmMembers members;
  private final SwarmJoins joins;
  private final List<SwarmLeadership> leaderships = new ArrayList<>();
  private final Set<SwarmId> elections = new HashSet<>();
  private final Map<SwarmId, Subnet> pools = new HashMap<>();

  Swarms(World world) {
    this.world = world;
    this.members = new SwarmMembers(world, this);
    this.joins = new SwarmJoins(world, this);
  }

  /** Returns the leadership that this manager holds or follows. */
  Optional<SwarmLeadership> leadership(Machine manager) {
    for (SwarmLeadership leadership : leaderships) {
      if (leadership.leader() == manager || follows(leadership.leader(), manager)) {
        return Optional.of(leadership);
      }
    }
    return Optional.empty();
  }

  /** Creates a single-node swarm. */
  void create(Machine machine, SwarmId swarm, Subnet pool) {
    pools.put(swarm, pool);
    leaderships.add(new SwarmLeadership(machine));
  }

  /** Returns the swarm's default address pool, which never changes. */
  Subnet pool(SwarmId swarm) {
    return Objects.requireNonNull(pools.get(swarm));
  }

  /** Commits a change to the disks of the leader and all its followers. */
  void commit(SwarmLeadership leadership, UnaryOperator<SwarmStatus> change) {
    replicate(leadership, leadership.raft().with(change.apply(leadership.state())));
  }

  void replicate(SwarmLeadership leadership, SwarmState.Raft newer) {
    List<Machine> followers = followers(leadership);
    followers.forEach(follower -> storeOn(leadership, follower, newer));
    world.changed();
  }

  private static void storeOn(SwarmLeadership leadership, Machine machine, SwarmState.Raft raft) {
    if (machine.disks().swarmState instanceof SwarmState.Member member) {
      if (!member.raft().equals(Optional.of(raft))) {
        machine.disks().swarmState = member.with(raft);
      }
      leadership.recordAck(member.id(), raft.state().asOf());
    }
  }

  List<Machine> followers(SwarmLeadership leadership) {
    List<Machine> followers = new ArrayList<>();
    for (Machine machine : world.all()) {
      if (machine == leadership.leader() || follows(leadership.leader(), machine)) {
        followers.add(machine);
      }
    }
    return followers;
  }

  void settle() {
    leaderships.removeIf(
        leadership -> !isVoter(leadership.leader()) || !hasMajority(leadership.leader()));
    world.all().forEach(machine -> machine.dockerd().setBehind(hasLostEntries(machine)));
    for (SwarmLeadership leadership : List.copyOf(leaderships)) {
      catchUp(leadership);
      members.settle(leadership);
    }
    world.all().forEach(this::standForElection);
    world.all().forEach(machine -> machine.dockerd().updateLeader(leadership(machine)));
    world.all().forEach(joins::retry);
  }

  /**
   * Returns true if the machine was restored from an old disk while the leader that it acknowledged
   * still leads and can reach it.
   */
  private boolean hasLostEntries(Machine machine) {
    return machine.disks().swarmState instanceof SwarmState.Member member
        && leaderships.stream()
            .filter(leadership -> leadership.state().id().equals(member.swarm()))
            .filter(leadership -> world.connected(leadership.leader(), machine))
            .anyMatch(leadership -> leadership.hasLostEntries(member));
  }

  private void catchUp(SwarmLeadership leadership) {
    SwarmState.Raft raft = leadership.raft();
    followers(leadership).forEach(follower -> storeOn(leadership, follower, raft));
  }

  private void standForElection(Machine machine) {
    if (!isVoter(machine) || leadership(machine).isPresent() || !canWin(machine)) {
      return;
    }
    SwarmId swarm = raft(machine).state().id();
    if (elections.add(swarm)) {
      long duration =
          raft(machine).voters().size() == 1 ? SINGLE_VOTER_ELECTION_DELAY : ELECTION_DELAY;
      world.after(duration, () -> elect(swarm));
    }
  }

  private void elect(SwarmId swarm) {
    elections.remove(swarm);
    Optional<Machine> best =
        world.all().stream()
            .filter(this::isVoter)
            .filter(machine -> raft(machine).state().id().equals(swarm))
            .filter(machine -> leadership(machine).isEmpty() && canWin(machine))
            .max(
                Comparator.comparingLong((Machine machine) -> raft(machine).state().asOf())
                    .thenComparing(Machine::name, Comparator.reverseOrder()));
    best.ifPresent(this::becomeLeader);
    world.changed();
  }

  private void becomeLeader(Machine machine) {
    SwarmLeadership leadership = new SwarmLeadership(machine);
    leaderships.add(leadership);
    catchUp(leadership);
    members.takeOver(leadership);
  }

  boolean survivesLossOf(Machine lost) {
    if (!(lost.disks().swarmState instanceof SwarmState.Member member) || member.raft().isEmpty()) {
      return true;
    }
    return world.all().stream().anyMatch(other -> other != lost && hasQuorumWithout(other, lost));
  }

  private boolean hasQuorumWithout(Machine machine, Machine lost) {
    if (!isVoter(machine)) {
      return false;
    }
    long reached =
        world.all().stream()
            .filter(other -> other != lost)
            .filter(
                other -> other == machine || (isVoter(other) && areMutualVoters(machine, other)))
            .count();
    return reached * 2 > raft(machine).voters().size();
  }

  private boolean hasMajority(Machine machine) {
    int reached = 0;
    for (Machine other : world.all()) {
      if (other == machine || (isVoter(other) && areMutualVoters(machine, other))) {
        reached++;
      }
    }
    return reached * 2 > raft(machine).voters().size();
  }

  /** Applies Raft's rule that a voter rejects a candidate with an older log. */
  private boolean canWin(Machine candidate) {
    int votes = 0;
    for (Machine other : world.all()) {
      boolean votesForIt =
          isVoter(other) && areMutualVoters(candidate, other) && !isOlder(candidate, other);
      votes += other == candidate || votesForIt ? 1 : 0;
    }
    return votes * 2 > raft(candidate).voters().size();
  }

  private static boolean isOlder(Machine one, Machine other) {
    return raft(one).state().asOf() < raft(other).state().asOf();
  }

  private boolean follows(Machine leader, Machine manager) {
    return isVoter(manager)
        && (areMutualVoters(leader, manager) || acceptsNewerLeader(leader, manager));
  }

  /**
   * A manager restored from an old image may not know the current leader. It follows that leader
   * anyway, unless it is the only voter and leads its own swarm.
   */
  private boolean acceptsNewerLeader(Machine leader, Machine manager) {
    return isVoter(leader)
        && world.connected(leader, manager)
        && leader.disks().swarmState instanceof SwarmState.Member remote
        && manager.disks().swarmState instanceof SwarmState.Member local
        && local.swarm().equals(remote.swarm())
        && listsAsVoter(remote, local.id())
        && raft(manager).voters().size() > 1
        && isOlder(manager, leader);
  }

  private boolean isVoter(Machine machine) {
    return machine.dockerd().isActive()
        && machine.disks().swarmState
            instanceof SwarmState.Member(var id, var swarm, var role, var raft)
        && raft.isPresent()
        && raft.get().voters().contains(id);
  }

  /** Returns true if the two machines are connected and list each other as voters. */
  private boolean areMutualVoters(Machine one, Machine other) {
    return world.connected(one, other)
        && one.disks().swarmState instanceof SwarmState.Member local
        && other.disks().swarmState instanceof SwarmState.Member remote
        && local.swarm().equals(remote.swarm())
        && listsAsVoter(local, remote.id())
        && listsAsVoter(remote, local.id());
  }

  private static boolean listsAsVoter(SwarmState.Member member, SwarmNodeId other) {
    return member.raft().isPresent() && member.raft().get().voters().contains(other);
  }

  private static SwarmState.Raft raft(Machine machine) {
    if (machine.disks().swarmState instanceof SwarmState.Member member
        && member.raft().isPresent()) {
      return member.raft().get();
    }
    throw new IllegalStateException(machine.name() + " is not a manager");
  }

  SwarmMembers members() {
    return members;
  }

  SwarmJoins joins() {
    return joins;
  }
}
