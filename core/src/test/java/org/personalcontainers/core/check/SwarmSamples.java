package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.check.ClusterFixture.SWARM;
import static org.personalcontainers.core.check.ClusterFixture.converged;
import static org.personalcontainers.core.check.ClusterFixture.fresh;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/** Samples for swarm creation, joins, settings and networks. */
final class SwarmSamples {
  private static final SwarmNetwork.Overlay OVERLAY =
      new SwarmNetwork.Overlay(ClusterFixture.PROXY, Optional.empty(), true, false);

  private SwarmSamples() {}

  static List<InvariantSample> all() {
    return List.of(
        initUnknown(),
        initOnMember(),
        initNotPending(),
        initElsewhere(),
        initWithoutFirewall(),
        initAgain(),
        joinWithUnknownFirewall(),
        joinWhilePending(),
        joinAnotherSwarm(),
        joinViaManagerWithoutLeader(),
        abortJoinOnMember(),
        restartHealthyDocker(),
        staleSettings(),
        leaderless(),
        networkAgain(),
        rangeNotAllocated(),
        rangeOutside(),
        rangesOverlap(),
        poolContainsNodes(),
        poolOverlapsNetwork());
  }

  private static ClusterFixture swarmPending() {
    return fresh().write(new LedgerEntry.SwarmPending(PI1));
  }

  private static InvariantSample initUnknown() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "init while the node's membership is unknown",
        swarmPending()
            .update(PI1, s -> s.withSwarm(Fact.unknown("timed out")))
            .plan(StepFixtures.init(PI1)),
        swarmPending().plan(StepFixtures.init(PI1)));
  }

  private static InvariantSample initOnMember() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "init on a swarm member",
        swarmPending()
            .update(PI1, s -> s.withSwarm(Fact.known(StatusFixtures.member(PI1, SwarmRole.WORKER))))
            .plan(StepFixtures.init(PI1)),
        swarmPending().plan(StepFixtures.init(PI1)));
  }

  private static InvariantSample initNotPending() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "init without a pending swarm",
        fresh()
            .plan(
                StepFixtures.writeLedger(new LedgerEntry.SwarmPending(PI1)),
                StepFixtures.init(PI1)),
        swarmPending().plan(StepFixtures.init(PI1)));
  }

  private static InvariantSample initElsewhere() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "init on another node than recorded",
        swarmPending().plan(StepFixtures.init(PI2)),
        swarmPending().plan(StepFixtures.init(PI1)));
  }

  private static InvariantSample initWithoutFirewall() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "init on a node that has no firewall",
        swarmPending().update(PI1, StatusFixtures::withoutFirewall).plan(StepFixtures.init(PI1)),
        swarmPending()
            .update(PI1, StatusFixtures::withoutFirewall)
            .firewallOff()
            .plan(StepFixtures.init(PI1)));
  }

  private static InvariantSample joinWithUnknownFirewall() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "join a node whose host status is unknown",
        converged()
            .update(PI4, s -> s.withHost(Fact.unknown("timed out")))
            .plan(StepFixtures.join(PI4, SwarmRole.WORKER)),
        converged().plan(StepFixtures.join(PI4, SwarmRole.WORKER)));
  }

  private static SwarmStep initWithPool(String pool) {
    return new DaemonStep.InitSwarm(PI1, ClusterFixture.address(PI1), Subnet.parse(pool));
  }

  private static InvariantSample poolContainsNodes() {
    return new InvariantSample(
        PlanInvariant.RANGE_CONFLICT,
        "init with an address pool that contains the nodes",
        swarmPending().plan(initWithPool("192.168.1.0/25")),
        swarmPending().plan(initWithPool("172.28.0.0/14")));
  }

  private static InvariantSample poolOverlapsNetwork() {
    return new InvariantSample(
        PlanInvariant.RANGE_CONFLICT,
        "init with an address pool that overlaps a macvlan subnet",
        swarmPending().plan(initWithPool("192.168.1.128/25")),
        swarmPending().plan(initWithPool("192.168.2.0/24")));
  }

  private static InvariantSample initAgain() {
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "init a second swarm on wiped nodes",
        fresh()
            .write(new LedgerEntry.SwarmPending(PI1))
            .write(new LedgerEntry.SwarmCreated(SWARM))
            .plan(StepFixtures.init(PI1)),
        swarmPending().plan(StepFixtures.init(PI1)));
  }

  private static InvariantSample joinWhilePending() {
    SwarmMembership pending = new SwarmMembership.Pending("join is pending");
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "join while another join is pending",
        converged()
            .update(PI4, s -> s.withSwarm(Fact.known(pending)))
            .plan(StepFixtures.join(PI4, SwarmRole.WORKER)),
        converged().plan(StepFixtures.join(PI4, SwarmRole.WORKER)));
  }

  private static InvariantSample joinAnotherSwarm() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "join a foreign swarm",
        converged()
            .plan(
                new DaemonStep.JoinSwarm(
                    PI4,
                    ClusterFixture.address(PI4),
                    new SwarmId("other"),
                    SwarmRole.WORKER,
                    PI1,
                    ClusterFixture.address(PI1))),
        converged().plan(StepFixtures.join(PI4, SwarmRole.WORKER)));
  }

  private static InvariantSample joinViaManagerWithoutLeader() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "join via a manager that has no leader",
        converged()
            .update(PI1, s -> s.withCluster(Fact.unknown("no leader")))
            .plan(StepFixtures.join(PI4, SwarmRole.WORKER)),
        converged()
            .update(PI2, s -> s.withCluster(Fact.unknown("no leader")))
            .plan(StepFixtures.join(PI4, SwarmRole.WORKER)));
  }

  private static InvariantSample abortJoinOnMember() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "abort the join of a swarm member",
        converged().plan(new DaemonStep.AbandonJoin(PI2)),
        converged()
            .update(PI4, s -> s.withSwarm(Fact.known(new SwarmMembership.Pending("pending"))))
            .plan(new DaemonStep.AbandonJoin(PI4)));
  }

  private static InvariantSample restartHealthyDocker() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "restart a healthy Docker daemon",
        converged().plan(new DaemonStep.RestartDocker(PI2)),
        converged()
            .update(PI2, s -> s.withSwarm(Fact.known(new SwarmMembership.ClockSkew("1970"))))
            .plan(new DaemonStep.RestartDocker(PI2)));
  }

  private static SwarmStep heartbeat(long version) {
    return new SwarmStep.SetHeartbeat(PI1, SWARM, Duration.ofSeconds(3), version);
  }

  private static InvariantSample staleSettings() {
    return new InvariantSample(
        PlanInvariant.ID_MISMATCH,
        "update the settings with an outdated version",
        converged().plan(heartbeat(StatusFixtures.SETTINGS_VERSION - 1)),
        converged().plan(heartbeat(StatusFixtures.SETTINGS_VERSION)));
  }

  private static InvariantSample leaderless() {
    return new InvariantSample(
        PlanInvariant.PRECONDITION_NOT_MET,
        "update the settings on a manager that has no leader",
        converged()
            .update(PI1, s -> s.withCluster(Fact.unknown("no leader")))
            .plan(heartbeat(StatusFixtures.SETTINGS_VERSION)),
        converged().plan(heartbeat(StatusFixtures.SETTINGS_VERSION)));
  }

  private static InvariantSample networkAgain() {
    SwarmStep create = new SwarmStep.CreateOverlay(PI1, SWARM, OVERLAY);
    SwarmStatus view = StatusFixtures.cluster().withNetwork(OVERLAY);
    return new InvariantSample(
        PlanInvariant.CREATED_TWICE,
        "create a network that exists",
        converged().update(PI3, s -> s.withCluster(Fact.known(view))).plan(create),
        converged().plan(create));
  }

  private static ClusterFixture withRange(NodeName node, String range) {
    return converged().write(StepFixtures.rangeAllocated(node, range));
  }

  private static InvariantSample rangeNotAllocated() {
    return new InvariantSample(
        PlanInvariant.NOT_IN_LEDGER,
        "configure an IP range that is not allocated",
        converged().plan(StepFixtures.range(PI1, "192.168.1.208/30")),
        withRange(PI1, "192.168.1.208/30").plan(StepFixtures.range(PI1, "192.168.1.208/30")));
  }

  private static InvariantSample rangeOutside() {
    return new InvariantSample(
        PlanInvariant.RANGE_CONFLICT,
        "allocate a range outside the pool",
        converged()
            .plan(StepFixtures.writeLedger(StepFixtures.rangeAllocated(PI1, "192.168.1.224/30"))),
        converged()
            .plan(StepFixtures.writeLedger(StepFixtures.rangeAllocated(PI1, "192.168.1.220/30"))));
  }

  private static InvariantSample rangesOverlap() {
    return new InvariantSample(
        PlanInvariant.RANGE_CONFLICT,
        "allocate overlapping ranges to two nodes",
        converged()
            .plan(
                StepFixtures.writeLedger(StepFixtures.rangeAllocated(PI1, "192.168.1.208/29")),
                StepFixtures.writeLedger(StepFixtures.rangeAllocated(PI2, "192.168.1.212/30"))),
        withRange(PI1, "192.168.1.208/30")
            .plan(StepFixtures.writeLedger(StepFixtures.rangeAllocated(PI2, "192.168.1.212/30"))));
  }
}
