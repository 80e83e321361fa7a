package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.world.WorldFixture.DOCKER;
import static org.personalcontainers.lab.sim.world.WorldFixture.MOUNT_POINT;
import static org.personalcontainers.lab.sim.world.WorldFixture.at;
import static org.personalcontainers.lab.sim.world.WorldFixture.known;
import static org.personalcontainers.lab.sim.world.WorldFixture.location;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.BrickStep.ReplaceBrick.Loss;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;

/** Tests how manual changes and disk failures appear in the node status. */
class ManualActionsTest {
  private final WorldFixture cluster = WorldFixture.converged();

  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  @Test
  void recreatesRemovedNetwork() {
    NetworkName name = new NetworkName("proxy");
    SwarmNetwork.Overlay overlay = new SwarmNetwork.Overlay(name, Optional.empty(), true, false);
    SwarmStep.CreateOverlay create =
        new SwarmStep.CreateOverlay(pi(1), cluster.swarm(1).id(), overlay);
    cluster.assertDone(create);
    assertTrue(
        cluster.swarm(2).networks().get(name) instanceof SwarmNetwork.Overlay created
            && created.subnet().isPresent());
    cluster.assertDone(create);
    cluster.machine(2).manually().removeNetwork(name);
    assertTrue(cluster.swarm(1).networks().isEmpty());
    cluster.assertDone(create);
    assertEquals(1, cluster.swarm(3).networks().size());
  }

  @Test
  void restartsStoppedVolume() {
    cluster.machine(2).manually().stopVolume(DOCKER);
    cluster.world.advance(seconds(2));
    assertEquals(GlusterVolume.State.STOPPED, cluster.volume(1).state());
    assertEquals(
        MountStatus.Health.DISCONNECTED,
        at(known(cluster.observe(3).mounts()), MOUNT_POINT).health());
    cluster.assertDone(new VolumeStep.StartVolume(pi(1), DOCKER, cluster.volume(1).id()));
    cluster.world.advance(seconds(5));
    assertEquals(
        MountStatus.Health.RESPONSIVE,
        at(known(cluster.observe(3).mounts()), MOUNT_POINT).health());
  }

  @Test
  void manualUnmountLastsUntilReboot() {
    cluster.machine(2).manually().unmount(MOUNT_POINT);
    cluster.world.advance(seconds(60));
    assertTrue(known(cluster.observe(2).mounts()).isEmpty());
    cluster.machine(2).powerOff();
    cluster.machine(2).boot();
    cluster.eventually(seconds(60), () -> !known(cluster.observe(2).mounts()).isEmpty());
  }

  @Test
  void remountRepairsCrashedMount() {
    cluster.machine(2).crashMount(MOUNT_POINT);
    assertEquals(
        MountStatus.Health.DEAD, at(known(cluster.observe(2).mounts()), MOUNT_POINT).health());
    cluster.assertDone(
        new MountStep.MountVolume(
            pi(2), DOCKER, MOUNT_POINT, new MountStatus.Source.Volume(DOCKER), List.of(pi(1))));
    assertEquals(
        MountStatus.Health.RESPONSIVE,
        at(known(cluster.observe(2).mounts()), MOUNT_POINT).health());
  }

  @Test
  void slowMountIsNotReplacedAndRecovers() {
    cluster.machine(2).slowDownMount(MOUNT_POINT, seconds(40));
    StorageStep mount =
        new MountStep.MountVolume(
            pi(2), DOCKER, MOUNT_POINT, new MountStatus.Source.Volume(DOCKER), List.of(pi(1)));
    assertInstanceOf(StepResult.Retry.class, cluster.execute(mount));
    assertEquals(
        MountStatus.Health.SLOW, at(known(cluster.observe(2).mounts()), MOUNT_POINT).health());
    cluster.world.advance(seconds(41));
    assertEquals(
        MountStatus.Health.RESPONSIVE,
        at(known(cluster.observe(2).mounts()), MOUNT_POINT).health());
  }

  @Test
  void removedTreeIsMissingOnEveryNode() {
    cluster.machine(2).manually().removeTree(MOUNT_POINT);
    assertEquals(
        MountStatus.Tree.INCOMPLETE, at(known(cluster.observe(3).mounts()), MOUNT_POINT).tree());
  }

  @Test
  void firewallBlocksUnlistedNode() {
    cluster.assertDone(
        new HostStep.WriteFirewall(
            pi(1), new TreeSet<>(List.of(WorldFixture.address(1), WorldFixture.address(2)))));
    cluster.world.advance(seconds(60));
    assertEquals(
        GlusterPeer.Connection.DISCONNECTED,
        at(known(cluster.observe(1).pool()).peers(), cluster.peer(3)).connection());
    cluster.machine(1).manually().removeFirewall();
    cluster.world.advance(seconds(10));
    assertEquals(
        GlusterPeer.Connection.CONNECTED,
        at(known(cluster.observe(1).pool()).peers(), cluster.peer(3)).connection());
    cluster.eventually(seconds(30), () -> cluster.member(1, 3).state() == SwarmNode.State.READY);
  }

  @Test
  void probeUnderAnotherNameRenamesPeer() {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    hosts.putAll(at(cluster.world.machines(), pi(1)).disks().hosts);
    hosts.put(new NodeName("alias"), WorldFixture.address(3));
    cluster.machine(1).host().writeHosts(hosts);
    cluster.machine(1).gluster().probe(new NodeName("alias"));
    assertEquals("alias", at(known(cluster.observe(1).pool()).peers(), cluster.peer(3)).hostname());
  }

  @Test
  void restartedDaemonRejectsPeerWithNewUuid() {
    var old = cluster.peer(3);
    cluster.machine(3).wipe();
    cluster.machine(3).boot();
    cluster.world.advance(seconds(5));
    cluster.writeHosts();
    cluster.machine(1).crashGlusterd();
    cluster.world.advance(seconds(10));
    GlusterPeer stalePeer = at(known(cluster.observe(1).pool()).peers(), old);
    assertEquals(GlusterPeer.Connection.CONNECTED, stalePeer.connection());
    assertEquals(GlusterPeer.State.REJECTED, stalePeer.state());
  }

  @Test
  void wipingBrickDiskKeepsPeerUuid() {
    var peer = cluster.peer(3);
    cluster.machine(3).wipeBrickDisk();
    cluster.world.advance(seconds(30));
    cluster.machine(3).boot();
    cluster.world.advance(seconds(30));
    assertEquals(peer, cluster.peer(3));
    assertTrue(known(cluster.observe(3).bricks()).isEmpty());
    cluster.assertDone(new StorageStep.CreateBrick(pi(3), DOCKER, location(3, 2)));
    cluster.assertDone(
        new BrickStep.ReplaceBrick(
            pi(1),
            DOCKER,
            cluster.volume(1).id(),
            location(3, 1),
            location(3, 2),
            Loss.REPLICA,
            Optional.empty()));
  }

  @Test
  void tracksLastUpToDateBrick() {
    assertFalse(cluster.world.holdsLastReplica(pi(1)));
    cluster.machine(3).wipeBrickDisk();
    cluster.world.advance(seconds(30));
    assertFalse(cluster.world.holdsLastReplica(pi(1)));
    cluster.machine(2).wipeBrickDisk();
    assertTrue(cluster.world.holdsLastReplica(pi(1)));
  }
}
