package org.personalcontainers.lab.sim.world;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.JoinToken;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;

/** The Docker port of a simulated machine. */
final class SimulatedDocker implements DockerDaemon {
  private static final String NO_LEADER = "The swarm does not have a leader";
  private static final String IN_A_SWARM = "This node is already part of a swarm";
  private static final String IS_MANAGER = "This node is participating as a manager";

  private final World world;
  private final Machine machine;

  SimulatedDocker(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  /** A crash-looping daemon still has a known membership, because its log shows the cause. */
  @Override
  public Fact<SwarmMembership> membership() {
    boolean behind = machine.dockerd().isBehind();
    Optional<String> unavailability =
        behind ? machine.stalls().unavailability(SimDaemon.DOCKER) : unavailability();
    return unavailability.isPresent()
        ? Fact.unknown(unavailability.get())
        : Fact.known(currentMembership());
  }

  @Override
  public Optional<String> version() {
    return Optional.of("26.1.5");
  }

  private SwarmMembership currentMembership() {
    if (machine.dockerd().hasCertificateError()) {
      return new SwarmMembership.ClockSkew("x509: certificate has expired or is not yet valid");
    }
    if (machine.dockerd().isBehind()
        && machine.disks().swarmState instanceof SwarmState.Member member) {
      return new SwarmMembership.RolledBack(member.id(), "tocommit is out of range");
    }
    return switch (machine.disks().swarmState) {
      case SwarmState.Outside outside -> new SwarmMembership.Inactive();
      case SwarmState.Joining joining ->
          new SwarmMembership.Pending("joining through " + joining.remote());
      case SwarmState.PartlyInitialized partial ->
          new SwarmMembership.Pending("swarm initialization was interrupted");
      case SwarmState.Evicted(SwarmNodeId id) ->
          new SwarmMembership.Pending("no manager admits " + id + " to the Raft group");
      case SwarmState.Member member ->
          new SwarmMembership.Member(
              member.id(), member.role(), leadership().map(leadership -> member.swarm()));
    };
  }

  private Optional<SwarmLeadership> leadership() {
    return world.swarms().leadership(machine);
  }

  private Optional<String> unavailability() {
    Optional<String> unavailability = machine.stalls().unavailability(SimDaemon.DOCKER);
    if (unavailability.isPresent()) {
      return unavailability;
    }
    boolean awaitsLeader =
        machine.disks().swarmState instanceof SwarmState.Member member
            && member.raft().isPresent()
            && member.raft().get().voters().size() > 1
            && leadership().isEmpty()
            && machine.dockerd().isStillStarting();
    return awaitsLeader || machine.dockerd().isDown() || machine.dockerd().isBehind()
        ? Optional.of("Docker on " + machine.name() + " is still starting")
        : Optional.empty();
  }

  @Override
  public Fact<SwarmStatus> cluster() {
    Optional<String> unavailability = unavailability();
    if (unavailability.isPresent()) {
      return Fact.unknown(unavailability.get());
    }
    if (machine.disks().swarmState instanceof SwarmState.PartlyInitialized(SwarmStatus observed)) {
      return Fact.known(observed);
    }
    if (machine.dockerd().isActive()
        && machine.disks().swarmState instanceof SwarmState.Member member
        && member.raft().isPresent()) {
      boolean responds = leadership().isPresent() || machine.dockerd().servesStaleReads();
      return responds ? Fact.known(member.raft().get().state()) : Fact.unknown(NO_LEADER);
    }
    return Fact.unknown("This node is not a swarm manager");
  }

  @Override
  public Fact<SortedMap<NetworkName, MacvlanNodeConfig>> ranges() {
    Optional<String> unavailability = unavailability();
    return unavailability.isPresent()
        ? Fact.unknown(unavailability.get())
        : Fact.known(machine.disks().ranges);
  }

  @Override
  public Fact<JoinToken> joinToken(SwarmId swarm, SwarmRole role) {
    Optional<String> unavailability = unavailability();
    if (unavailability.isPresent()) {
      return Fact.unknown(unavailability.get());
    }
    Optional<SwarmId> localSwarm = leadership().map(leadership -> leadership.state().id());
    return localSwarm.equals(Optional.of(swarm))
        ? Fact.known(SwarmJoins.token(swarm, role))
        : Fact.unknown("not a manager of swarm " + swarm + ", or the swarm has no leader");
  }

  @Override
  public DaemonResult init(IpAddress advertise, Subnet pool) {
    return ifNotInSwarm(() -> {
      machine.addElapsed(710);
      machine.effect(
          "partly initialized swarm", () -> world.swarms().joins().initPartly(machine, advertise));
      machine.effect("swarm", () -> world.swarms().joins().init(machine, advertise, pool));
      return new DaemonResult.Done();
    });
  }

  @Override
  public DaemonResult join(IpAddress advertise, IpAddress remote, JoinToken token) {
    SwarmState.Joining joining = new SwarmState.Joining(advertise, remote, token);
    return ifNotInSwarm(() -> {
      machine.addElapsed(720);
      return world.swarms().joins().join(machine, joining);
    });
  }

  private DaemonResult ifNotInSwarm(Supplier<DaemonResult> action) {
    return ifResponsive(() ->
        machine.disks().swarmState instanceof SwarmState.Outside
            ? action.get()
            : new DaemonResult.Rejected(IN_A_SWARM));
  }

  private DaemonResult ifResponsive(Supplier<DaemonResult> action) {
    Optional<String> unavailability = unavailability();
    return unavailability.isPresent()
        ? machine.stalls().defer(SimDaemon.DOCKER, unavailability.get(), action)
        : action.get();
  }

  @Override
  public DaemonResult forceNewCluster(IpAddress advertise) {
    return ifResponsive(() -> {
      if (!(machine.disks().swarmState instanceof SwarmState.Member member)
          || member.raft().isEmpty()) {
        return new DaemonResult.Rejected("This node is not a swarm manager");
      }
      if (cluster().ifKnown().isEmpty()) {
        machine.addElapsed(3_700);
        machine.effect(
            "forced new swarm",
            () ->
                machine.disks().swarmState =
                    member.with(member.raft().get().onlyVoter(member.id())));
      }
      return new DaemonResult.Done();
    });
  }

  @Override
  public DaemonResult leave() {
    return applyLocally(
        "left swarm",
        () -> !(machine.disks().swarmState instanceof SwarmState.Outside),
        () -> machine.disks().swarmState = new SwarmState.Outside());
  }

  @Override
  public DaemonResult abortJoin() {
    return ifResponsive(() -> isManager() ? new DaemonResult.Rejected(IS_MANAGER) : leave());
  }

  private boolean isManager() {
    return machine.disks().swarmState instanceof SwarmState.Member member
        && member.role() == SwarmRole.MANAGER;
  }

  @Override
  public DaemonResult restart() {
    if (!machine.isOn()) {
      return new DaemonResult.Indeterminate(machine.name() + " is off");
    }
    machine.addElapsed(6_400);
    machine.effect("restart of Docker", machine.dockerd()::restart);
    return new DaemonResult.Done();
  }

  @Override
  public DaemonResult createRange(MacvlanNodeConfig range) {
    MacvlanNodeConfig existing = machine.disks().ranges.get(range.name());
    if (existing != null && !existing.equals(range)) {
      return new DaemonResult.Rejected("network with name " + range.name() + " already exists");
    }
    return applyLocally("range " + range.name(), () -> existing == null, () -> store(range));
  }

  private void store(MacvlanNodeConfig range) {
    TreeMap<NetworkName, MacvlanNodeConfig> updated = new TreeMap<>(machine.disks().ranges);
    updated.put(range.name(), range);
    machine.disks().ranges = SortedCopies.copy(updated);
  }

  private DaemonResult applyLocally(String description, BooleanSupplier needed, Runnable change) {
    return ifResponsive(() -> {
      machine.addElapsed(130);
      if (needed.getAsBoolean()) {
        machine.effect(description, change);
      }
      return new DaemonResult.Done();
    });
  }

  @Override
  public DaemonResult setHeartbeat(Duration heartbeat, long version) {
    return submitToLeader(
        "heartbeat", leadership -> SwarmDecision.heartbeat(leadership.state(), heartbeat, version));
  }

  @Override
  public DaemonResult update(SwarmNodeId member, SwarmNodeUpdate change, long version) {
    return submitToLeader(
        "change of " + member,
        leadership -> SwarmDecision.update(leadership.raft(), member, change, version));
  }

  @Override
  public DaemonResult relabel(
      SwarmNodeId member,
      SortedMap<LabelName, String> expected,
      SortedMap<LabelName, String> labels) {
    return submitToLeader(
        "change of " + member,
        leadership -> SwarmDecision.relabel(leadership.state(), member, expected, labels));
  }

  @Override
  public DaemonResult remove(SwarmNodeId member) {
    return submitToLeader(
        "removal of " + member, leadership -> SwarmDecision.remove(leadership.raft(), member));
  }

  @Override
  public DaemonResult create(SwarmNetwork network) {
    return submitToLeader(
        "network " + network.name(),
        leadership -> SwarmDecision.create(leadership.state(), pool(leadership), network));
  }

  /** Task placement is not simulated. */
  @Override
  public Fact<RenderedStack> pinToLocalData(
      StackName name, RenderedStack stack, Set<ServiceName> services) {
    return Fact.known(stack);
  }

  @Override
  public DaemonResult deploy(
      StackName name,
      RenderedStack stack,
      List<RegistryCredential> registries,
      Set<ServiceName> deferred) {
    return submitToLeader(
        "stack " + name,
        leadership -> SwarmStacks.deploy(leadership.state(), name, stack, deferred));
  }

  @Override
  public DaemonResult remove(StackName name) {
    return submitToLeader(
        "removal of stack " + name, leadership -> SwarmStacks.remove(leadership.state(), name));
  }

  /** The simulated swarm pins no services. */
  @Override
  public DaemonResult unpin(StackName stack, ServiceName service) {
    return submitToLeader("unpinning of " + service, _ -> SwarmDecision.done());
  }

  /** The simulated swarm has no tasks. */
  @Override
  public DaemonResult replaceTasks(
      StackName stack, ServiceName service, long version, boolean spreads) {
    return submitToLeader("update of " + service, _ -> SwarmDecision.done());
  }

  private Subnet pool(SwarmLeadership leadership) {
    return world.swarms().pool(leadership.state().id());
  }

  private DaemonResult submitToLeader(
      String description, Function<SwarmLeadership, SwarmDecision> decision) {
    return ifResponsive(() -> submitToLeaderNow(description, decision));
  }

  private DaemonResult submitToLeaderNow(
      String description, Function<SwarmLeadership, SwarmDecision> decision) {
    machine.addElapsed(50);
    Optional<SwarmLeadership> leadership = leadership();
    if (leadership.isEmpty()) {
      return new DaemonResult.Indeterminate(NO_LEADER);
    }
    return switch (decision.apply(leadership.get())) {
      case SwarmDecision.Unchanged(DaemonResult result) -> result;
      case SwarmDecision.Changed(SwarmStatus newer) -> {
        machine.effect(
            description, () -> world.swarms().commit(leadership.get(), observed -> newer));
        yield new DaemonResult.Done();
      }
    };
  }
}
