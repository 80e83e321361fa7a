package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.world.WorldFixture.DOCKER;
import static org.personalcontainers.lab.sim.world.WorldFixture.at;
import static org.personalcontainers.lab.sim.world.WorldFixture.known;
import static org.personalcontainers.lab.sim.world.WorldFixture.location;
import static org.personalcontainers.lab.sim.world.WorldFixture.options;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/** Tests that the model reproduces Gluster's surprising behavior. */
class GlusterQuirksTest {
  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  private static GlusterPeer.Connection connection(WorldFixture cluster, int from, PeerId to) {
    return at(known(cluster.observe(from).pool()).peers(), to).connection();
  }

  private static GlusterPeer.State peerState(WorldFixture cluster, int from, PeerId to) {
    return at(known(cluster.observe(from).pool()).peers(), to).state();
  }

  private static Brick.State brick(WorldFixture cluster, int from, int number) {
    return cluster.volume(from).bricks().get(number - 1).state();
  }

  private static void isolate(WorldFixture cluster, int number) {
    for (int other = 1; other <= cluster.size(); other++) {
      if (other != number) {
        cluster.world.partition(pi(number), pi(other));
      }
    }
  }

  private static List<BrickLocation> locations(int number) {
    return List.of(location(1, number), location(2, number), location(3, number));
  }

  @Test
  void failedCreationLeavesBricksClaimed() {
    WorldFixture cluster = WorldFixture.fresh();
    cluster.writeHosts();
    cluster.createPool();
    cluster.assertDone(new StorageStep.CreateBrick(pi(1), DOCKER, location(1, 1)));
    cluster.assertDone(new StorageStep.CreateBrick(pi(2), DOCKER, location(2, 1)));
    StorageStep create = new VolumeStep.CreateVolume(pi(1), DOCKER, locations(1), 0, options("on"));
    assertInstanceOf(StepResult.Retry.class, cluster.execute(create));
    assertInstanceOf(
        BrickContent.Claimed.class, at(known(cluster.observe(1).bricks()), DOCKER).bricks().get(1));
    cluster.assertDone(new StorageStep.CreateBrick(pi(3), DOCKER, location(3, 1)));
    assertInstanceOf(StepResult.Stale.class, cluster.execute(create));
    assertInstanceOf(
        DaemonResult.Rejected.class,
        cluster.machine(3).gluster().create(DOCKER, locations(1), 0, new TreeMap<>()));
    locations(2).forEach(p -> cluster.assertDone(new StorageStep.CreateBrick(p.node(), DOCKER, p)));
    cluster.assertDone(new VolumeStep.CreateVolume(pi(1), DOCKER, locations(2), 0, options("on")));
  }

  @Test
  void creationRequiresFullyConnectedPool() {
    WorldFixture cluster = WorldFixture.fresh();
    cluster.writeHosts();
    cluster.world.partition(pi(2), pi(3));
    cluster.createPool();
    locations(1).forEach(p -> cluster.assertDone(new StorageStep.CreateBrick(p.node(), DOCKER, p)));
    DaemonResult result =
        cluster.machine(1).gluster().create(DOCKER, locations(1), 0, new TreeMap<>());
    assertInstanceOf(DaemonResult.Rejected.class, result);
    assertTrue(result.toString().contains("not connected"), result.toString());
  }

  @Test
  void probeWithoutHostsFileIsSlowOrLeavesPeerDisconnected() {
    WorldFixture cluster = WorldFixture.fresh();
    assertInstanceOf(DaemonResult.Rejected.class, cluster.machine(1).gluster().probe(pi(2)));
    assertEquals(seconds(40), cluster.machine(1).takeElapsed());

    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    hosts.put(pi(2), cluster.machine(2).address());
    cluster.machine(1).host().writeHosts(hosts);
    cluster.machine(1).gluster().probe(pi(2));
    cluster.world.advance(seconds(60));
    assertEquals(GlusterPeer.Connection.DISCONNECTED, connection(cluster, 1, cluster.peer(2)));
    cluster.writeHosts();
    cluster.world.advance(seconds(5));
    assertEquals(GlusterPeer.Connection.CONNECTED, connection(cluster, 1, cluster.peer(2)));
    assertEquals(GlusterPeer.State.IN_CLUSTER, peerState(cluster, 1, cluster.peer(2)));
  }

  @Test
  void commandsHangUntilPeerFailureIsDetected() {
    WorldFixture cluster = WorldFixture.converged();
    PeerId third = cluster.peer(3);
    isolate(cluster, 3);
    cluster.world.advance(seconds(2));
    assertEquals(GlusterPeer.Connection.CONNECTED, connection(cluster, 1, third));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(1).volumes());
    cluster.machine(1).takeElapsed();
    assertInstanceOf(
        DaemonResult.Indeterminate.class, cluster.machine(1).gluster().set(DOCKER, options("off")));
    assertEquals(seconds(120), cluster.machine(1).takeElapsed());
    cluster.world.advance(seconds(30));
    assertEquals(GlusterPeer.Connection.DISCONNECTED, connection(cluster, 1, third));
    assertInstanceOf(
        DaemonResult.Busy.class, cluster.machine(2).gluster().set(DOCKER, options("off")));
    cluster.world.advance(seconds(100));
    assertEquals("on", cluster.volume(1).options().get("some.option"));
    assertInstanceOf(
        DaemonResult.Done.class, cluster.machine(2).gluster().set(DOCKER, options("off")));
    cluster.world.advance(seconds(1));
    assertEquals(Brick.State.UNKNOWN, brick(cluster, 1, 3));
  }

  @Test
  void conflictingChangesCauseMutualRejection() {
    WorldFixture cluster = WorldFixture.converged();
    PeerId third = cluster.peer(3);
    isolate(cluster, 3);
    cluster.world.advance(seconds(30));
    cluster.machine(1).gluster().set(DOCKER, options("majority"));
    cluster.machine(3).gluster().set(DOCKER, options("minority"));
    cluster.world.reconnectAll();
    cluster.world.advance(seconds(5));
    assertEquals(GlusterPeer.State.REJECTED, peerState(cluster, 1, third));
    assertEquals(GlusterPeer.Connection.CONNECTED, connection(cluster, 1, third));
    assertEquals(GlusterPeer.State.REJECTED, peerState(cluster, 3, cluster.peer(1)));
    assertEquals(Brick.State.UNKNOWN, brick(cluster, 1, 3));
    assertEquals(
        MountStatus.Health.RESPONSIVE,
        at(known(cluster.observe(3).mounts()), WorldFixture.MOUNT_POINT).health());
  }

  @Test
  void minorityWithMoreChangesWins() {
    WorldFixture cluster = WorldFixture.converged();
    isolate(cluster, 3);
    cluster.world.advance(seconds(30));
    cluster.machine(1).gluster().set(DOCKER, options("majority"));
    cluster.machine(3).gluster().set(DOCKER, options("minority"));
    cluster.world.advance(seconds(1));
    cluster.machine(3).gluster().set(DOCKER, options("minority again"));
    cluster.world.reconnectAll();
    cluster.world.advance(seconds(5));
    assertEquals("minority again", cluster.volume(1).options().get("some.option"));
    assertEquals(GlusterPeer.State.IN_CLUSTER, peerState(cluster, 1, cluster.peer(3)));
  }

  @Test
  void agentRunsNoPoolCommandInMinority() {
    WorldFixture cluster = WorldFixture.converged();
    isolate(cluster, 3);
    cluster.world.advance(seconds(30));
    VolumeStep.SetVolumeOptions set =
        new VolumeStep.SetVolumeOptions(pi(3), DOCKER, cluster.volume(1).id(), options("off"));
    assertInstanceOf(StepResult.Retry.class, cluster.execute(set));
    assertEquals("on", cluster.volume(3).options().get("some.option"));
  }

  @Test
  void wipedMachineStillAppearsConnectedUnderOldUuid() {
    WorldFixture cluster = WorldFixture.converged();
    PeerId old = cluster.peer(3);
    cluster.machine(3).wipe();
    cluster.machine(3).boot();
    cluster.world.advance(seconds(30));
    cluster.writeHosts();
    cluster.world.advance(seconds(30));
    assertNotEquals(old, cluster.peer(3));
    assertEquals(GlusterPeer.Connection.CONNECTED, connection(cluster, 1, old));
    assertEquals(GlusterPeer.State.IN_CLUSTER, peerState(cluster, 1, old));
    assertTrue(known(cluster.observe(3).pool()).peers().isEmpty());
    assertInstanceOf(
        StepResult.Stale.class,
        cluster.execute(new PoolStep.ProbePeer(pi(1), pi(3), cluster.peer(3))));
    assertInstanceOf(DaemonResult.Rejected.class, cluster.machine(3).gluster().probe(pi(1)));
  }

  @Test
  void outsiderCannotProbeIntoPool() {
    WorldFixture cluster = WorldFixture.fresh();
    cluster.writeHosts();
    cluster.assertDone(new PoolStep.ProbePeer(pi(1), pi(2), cluster.peer(2)));
    assertInstanceOf(DaemonResult.Rejected.class, cluster.machine(3).gluster().probe(pi(1)));
  }

  @Test
  void reportsUnknownWhileDaemonsAreStalled() {
    WorldFixture cluster = WorldFixture.converged();
    for (SimDaemon daemon : SimDaemon.values()) {
      cluster.machine(2).stall(daemon, cluster.world.now().plus(seconds(10)));
    }
    assertInstanceOf(Fact.Unknown.class, cluster.observe(2).host());
    assertInstanceOf(Fact.Unknown.class, cluster.observe(2).pool());
    assertInstanceOf(Fact.Unknown.class, cluster.observe(2).cluster());
    cluster.world.advance(seconds(11));
    assertEquals(Optional.of(3), cluster.observe(2).cluster().ifKnown().map(c -> c.nodes().size()));
  }
}
