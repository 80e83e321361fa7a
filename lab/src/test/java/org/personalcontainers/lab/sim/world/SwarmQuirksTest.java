package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.world.WorldFixture.address;
import static org.personalcontainers.lab.sim.world.WorldFixture.known;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;

/** Tests that the model reproduces swarm's surprising behavior. */
class SwarmQuirksTest {
  private final WorldFixture cluster = WorldFixture.fresh();

  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  private SwarmNode.State state(int via, SwarmNodeId id) {
    return cluster.swarm(via).node(id).orElseThrow().state();
  }

  @Test
  void marksWorkerDownAfterThreeHeartbeats() {
    cluster.createSwarm(1);
    SwarmNodeId id = cluster.member(1, 3).id();
    cluster.machine(3).powerOff();
    cluster.world.advance(seconds(14));
    assertEquals(SwarmNode.State.READY, state(1, id));
    cluster.world.advance(seconds(2));
    assertEquals(SwarmNode.State.DOWN, state(1, id));
    cluster.machine(3).boot();
    cluster.world.advance(seconds(5));
    assertEquals(SwarmNode.State.READY, state(1, id));
  }

  @Test
  void electionResetsNodeStatesWithSixHeartbeatGrace() {
    cluster.createSwarm(3);
    SwarmNodeId dead = cluster.member(1, 1).id();
    cluster.machine(1).powerOff();
    cluster.world.advance(seconds(5));
    assertInstanceOf(
        Fact.Known.class, cluster.observe(2).cluster(), "stale reads continue for a while");
    assertInstanceOf(
        DaemonResult.Indeterminate.class, cluster.machine(2).docker().setHeartbeat(seconds(2), 1));
    cluster.world.advance(seconds(4));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(2).cluster());
    assertEquals(
        Optional.empty(), ((SwarmMembership.Member) known(cluster.observe(2).swarm())).swarm());
    cluster.world.advance(seconds(1));
    assertEquals(SwarmNode.State.UNKNOWN, cluster.member(2, 3).state());
    cluster.world.advance(seconds(2));
    assertEquals(SwarmNode.State.READY, cluster.member(2, 3).state());
    assertEquals(SwarmNode.State.UNKNOWN, state(3, dead));
    cluster.world.advance(seconds(29));
    assertEquals(SwarmNode.State.DOWN, state(3, dead));
  }

  @Test
  void loneManagerIsUnresponsiveThenLeaderlessAfterBoot() {
    cluster.createSwarm(3);
    for (int number = 1; number <= 3; number++) {
      cluster.machine(number).powerOff();
    }
    cluster.machine(2).boot();
    cluster.world.advance(seconds(10));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(2).swarm());
    cluster.world.advance(seconds(15));
    assertInstanceOf(SwarmMembership.Member.class, known(cluster.observe(2).swarm()));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(2).cluster());
    cluster.machine(3).boot();
    cluster.eventually(seconds(20), () -> cluster.observe(3).cluster() instanceof Fact.Known);
  }

  @Test
  void nodeChangeInvalidatesOlderVersion() {
    cluster.createSwarm(3);
    long version = cluster.member(1, 3).version();
    cluster.machine(3).powerOff();
    cluster.world.advance(seconds(20));
    SwarmNode down =
        cluster.swarm(1).nodes().values().stream()
            .filter(node -> node.hostname().equals(pi(3)))
            .findFirst()
            .orElseThrow();
    assertNotEquals(version, down.version());
    assertInstanceOf(
        StepResult.Stale.class,
        cluster.execute(new MemberStep.DemoteNode(pi(1), down.id(), pi(3), version)));
  }

  @Test
  void removedManagerIsUnawareWhenItReturns() {
    cluster.createSwarm(3);
    SwarmNodeId id = cluster.member(1, 3).id();
    cluster.machine(3).powerOff();
    cluster.world.advance(seconds(20));
    assertInstanceOf(DaemonResult.Rejected.class, cluster.machine(1).docker().remove(id));
    long version = cluster.swarm(1).node(id).orElseThrow().version();
    cluster.assertDone(new MemberStep.DemoteNode(pi(1), id, pi(3), version));
    cluster.world.advance(seconds(2));
    version = cluster.swarm(1).node(id).orElseThrow().version();
    cluster.assertDone(new MemberStep.RemoveMember(pi(1), id, pi(3), version));

    cluster.machine(3).boot();
    cluster.world.advance(seconds(40));
    assertEquals(
        new SwarmMembership.Member(id, SwarmRole.MANAGER, Optional.empty()),
        known(cluster.observe(3).swarm()));
    cluster.assertDone(new DaemonStep.LeaveSwarm(pi(3), id));
    cluster.assertDone(cluster.join(3, SwarmRole.MANAGER));
    assertNotEquals(id, cluster.member(1, 3).id());
  }

  @Test
  void managerDemotedWhileOfflineCannotBePromoted() {
    cluster.createSwarm(3);
    SwarmNodeId id = cluster.member(1, 3).id();
    cluster.machine(3).powerOff();
    cluster.world.advance(seconds(20));
    long version = cluster.swarm(1).node(id).orElseThrow().version();
    cluster.assertDone(new MemberStep.DemoteNode(pi(1), id, pi(3), version));
    cluster.machine(3).boot();
    cluster.world.advance(seconds(30));
    assertEquals(
        SwarmRole.WORKER, ((SwarmMembership.Member) known(cluster.observe(3).swarm())).role());
    cluster.assertDone(
        new MemberStep.PromoteNode(pi(1), id, pi(3), cluster.member(1, 3).version()));
    cluster.world.advance(seconds(5));
    assertInstanceOf(SwarmMembership.Pending.class, known(cluster.observe(3).swarm()));
    cluster.assertDone(new DaemonStep.AbandonJoin(pi(3)));
    assertEquals(new SwarmMembership.Inactive(), known(cluster.observe(3).swarm()));
  }

  @Test
  void rejectsDemotionOfLastManager() {
    cluster.createSwarm(1);
    SwarmNode last = cluster.member(1, 1);
    DaemonResult result =
        cluster
            .machine(1)
            .docker()
            .update(last.id(), new SwarmNodeUpdate.ToRole(SwarmRole.WORKER), last.version());
    assertInstanceOf(DaemonResult.Rejected.class, result);
  }

  @Test
  void joinWithoutLeaderCompletesInBackground() {
    cluster.createSwarm(1);
    cluster.assertDone(new DaemonStep.LeaveSwarm(pi(3), cluster.member(1, 3).id()));
    SwarmId swarm = cluster.swarm(1).id();
    var token = known(cluster.machine(1).docker().joinToken(swarm, SwarmRole.WORKER));
    cluster.world.partition(pi(1), pi(3));
    assertInstanceOf(
        DaemonResult.Indeterminate.class,
        cluster.machine(3).docker().join(address(3), address(1), token));
    assertEquals(seconds(20), cluster.machine(3).takeElapsed().truncatedTo(ChronoUnit.SECONDS));
    assertInstanceOf(SwarmMembership.Pending.class, known(cluster.observe(3).swarm()));
    assertInstanceOf(StepResult.Retry.class, cluster.execute(cluster.join(3, SwarmRole.WORKER)));
    cluster.world.reconnect(pi(1), pi(3));
    cluster.world.advance(seconds(5));
    assertInstanceOf(SwarmMembership.Member.class, known(cluster.observe(3).swarm()));
  }

  @Test
  void tokenIsValidOnlyForItsSwarm() {
    cluster.assertDone(
        new DaemonStep.InitSwarm(pi(1), address(1), DaemonStep.InitSwarm.DEFAULT_POOL));
    cluster.assertDone(
        new DaemonStep.InitSwarm(pi(2), address(2), DaemonStep.InitSwarm.DEFAULT_POOL));
    DaemonStep.JoinSwarm toTheOther =
        new DaemonStep.JoinSwarm(
            pi(3), address(3), cluster.swarm(2).id(), SwarmRole.WORKER, pi(1), address(1));
    assertInstanceOf(StepResult.Retry.class, cluster.execute(toTheOther));
    var token =
        known(cluster.machine(2).docker().joinToken(cluster.swarm(2).id(), SwarmRole.WORKER));
    assertInstanceOf(
        DaemonResult.Rejected.class,
        cluster.machine(3).docker().join(address(3), address(1), token));
  }

  @Test
  void wrongClockAtBootRequiresDockerRestart() {
    cluster.createSwarm(3);
    cluster.machine(2).powerOff();
    cluster.machine(2).skewClock();
    cluster.machine(2).boot();
    cluster.world.advance(seconds(10));
    cluster.machine(2).fixClock();
    cluster.world.advance(seconds(60));
    assertInstanceOf(SwarmMembership.ClockSkew.class, known(cluster.observe(2).swarm()));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(2).cluster());
    cluster.assertDone(new DaemonStep.RestartDocker(pi(2)));
    cluster.world.advance(seconds(5));
    assertEquals(SwarmNode.State.READY, cluster.member(1, 2).state());
  }

  @Test
  void restoredManagerLosesElectionAndFollowsNewLeader() {
    WorldFixture cluster = new WorldFixture(4, EffectListener.NONE);
    cluster.createSwarm(2);
    DiskSnapshot old = cluster.machine(2).snapshot();
    SwarmNode third = cluster.member(1, 3);
    cluster.assertDone(new MemberStep.PromoteNode(pi(1), third.id(), pi(3), third.version()));
    cluster.world.advance(seconds(3));
    cluster.machine(2).powerOff();
    cluster.machine(1).powerOff();
    cluster.machine(2).restore(old);
    cluster.machine(1).boot();
    cluster.world.advance(seconds(40));
    SwarmStatus before = cluster.swarm(1);
    cluster.machine(2).boot();
    cluster.world.advance(seconds(60));
    assertTrue(before.asOf() < cluster.swarm(2).asOf());
    assertEquals(cluster.swarm(1), cluster.swarm(2));
    assertEquals(cluster.swarm(3), cluster.swarm(2));
    assertEquals(SwarmRole.MANAGER, cluster.member(2, 3).role());
  }

  @Test
  void restoredSingleManagerChangesNoRoles() {
    cluster.createSwarm(1);
    DiskSnapshot old = cluster.machine(1).snapshot();
    promote(2);
    promote(3);
    cluster.machine(1).restore(old);
    cluster.world.advance(seconds(60));
    cluster.machine(1).boot();
    cluster.world.advance(seconds(60));
    assertEquals(
        SwarmRole.WORKER, cluster.member(1, 3).role(), "the restored manager has a stale view");
    assertEquals(SwarmRole.MANAGER, cluster.member(2, 3).role());
    assertEquals(cluster.swarm(2), cluster.swarm(3));
  }

  private void promote(int number) {
    SwarmNode node = cluster.member(1, number);
    cluster.assertDone(new MemberStep.PromoteNode(pi(1), node.id(), pi(number), node.version()));
    cluster.world.advance(seconds(3));
  }

  @Test
  void restoredMajorityLosesLaterChanges() {
    cluster.createSwarm(3);
    DiskSnapshot second = cluster.machine(2).snapshot();
    DiskSnapshot third = cluster.machine(3).snapshot();
    cluster.assertDone(
        new SwarmStep.SetHeartbeat(
            pi(1), cluster.swarm(1).id(), seconds(2), cluster.swarm(1).version()));
    cluster.machine(1).powerOff();
    cluster.machine(2).restore(second);
    cluster.machine(3).restore(third);
    cluster.machine(2).boot();
    cluster.machine(3).boot();
    cluster.world.advance(seconds(30));
    assertEquals(seconds(5), cluster.swarm(3).heartbeat());
  }

  @Test
  void onlyMajorityElectsLeader() {
    cluster.createSwarm(3);
    cluster.world.partition(pi(1), pi(2));
    cluster.world.partition(pi(1), pi(3));
    cluster.world.advance(seconds(30));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(1).cluster());
    assertInstanceOf(Fact.Known.class, cluster.observe(2).cluster());
    cluster.world.reconnectAll();
    cluster.world.advance(seconds(5));
    assertEquals(cluster.swarm(2), cluster.swarm(1));
  }

  @Test
  void stalledDaemonExecutesRequestWhenItResumes() {
    cluster.machine(1).stall(SimDaemon.DOCKER, cluster.world.now().plus(seconds(20)));
    assertInstanceOf(
        DaemonResult.Indeterminate.class,
        cluster.machine(1).docker().init(address(1), DaemonStep.InitSwarm.DEFAULT_POOL));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(1).swarm());
    cluster.world.advance(seconds(21));
    assertInstanceOf(SwarmMembership.Member.class, known(cluster.observe(1).swarm()));
  }
}
