package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.lab.sim.world.WorldFixture.known;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.SwarmStep;

/** Tests that a swarm manager that lost acknowledged entries behaves like a real daemon. */
class ManagerDiskRollbackTest {
  private final WorldFixture cluster = WorldFixture.fresh();

  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  /** The leader continues from the index that the manager had acknowledged. */
  private SwarmNodeId restoreOldDisk() {
    cluster.createSwarm(3);
    SwarmNodeId id = cluster.member(1, 3).id();
    DiskSnapshot old = cluster.machine(3).snapshot();
    cluster.assertDone(
        new SwarmStep.SetHeartbeat(
            pi(1), cluster.swarm(1).id(), seconds(2), cluster.swarm(1).version()));
    cluster.machine(3).restore(old);
    cluster.machine(3).boot();
    cluster.world.advance(seconds(20));
    return id;
  }

  @Test
  void restoredManagerRunsOnlyAfterDemotion() {
    SwarmNodeId id = restoreOldDisk();
    SwarmMembership membership = known(cluster.observe(3).swarm());
    assertEquals(id, assertInstanceOf(SwarmMembership.RolledBack.class, membership).id());
    assertInstanceOf(Fact.Unknown.class, cluster.observe(3).cluster());
    SwarmNode observed = cluster.swarm(1).node(id).orElseThrow();
    assertEquals(SwarmNode.State.DOWN, observed.state());
    cluster.assertDone(new MemberStep.DemoteNode(pi(1), id, pi(3), observed.version()));
    cluster.world.advance(seconds(20));
    SwarmMembership worker = known(cluster.observe(3).swarm());
    assertEquals(SwarmRole.WORKER, assertInstanceOf(SwarmMembership.Member.class, worker).role());
    assertEquals(SwarmNode.State.READY, cluster.member(1, 3).state());
  }

  @Test
  void restoredManagerCatchesUpWithNewLeader() {
    restoreOldDisk();
    cluster.machine(1).powerOff();
    cluster.world.advance(seconds(60));
    assertEquals(seconds(2), cluster.swarm(3).heartbeat());
    assertEquals(cluster.swarm(2), cluster.swarm(3));
  }
}
