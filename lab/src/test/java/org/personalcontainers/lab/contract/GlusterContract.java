package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/** The volume behavior that the simulated and the real Gluster share. */
abstract class GlusterContract extends PoolContract {
  static final VolumeName DATA = new VolumeName("data");
  private static final HostPath ROOT = new HostPath("/gluster/volumes/data");
  static final HostPath MOUNT_POINT = new HostPath("/mnt/data");

  /** Empties the node's first brick, as a power cut before the first sync would. */
  abstract void emptyBrick(NodePorts node);

  /** Kills the brick process without changing its data. */
  abstract void killBrick(NodePorts node);

  /** Kills the node's self-heal daemon as soon as it is running. */
  abstract void killSelfHealDaemon(NodePorts node);

  /** Deletes the volume's client volfiles, as a power cut can. */
  abstract void deleteClientVolfiles(NodePorts node);

  abstract boolean isMountResponsive(NodePorts node);

  static BrickLocation brick(NodePorts node, int number) {
    return new BrickLocation(node.name(), ROOT, number, new BrickId(node.name() + "-" + number));
  }

  List<BrickLocation> createBricks(List<NodePorts> nodes, int number) {
    nodes.forEach(node -> assertDone(() -> node.host().createBrick(DATA, brick(node, number))));
    return nodes.stream().map(node -> brick(node, number)).toList();
  }

  private static SortedMap<String, String> options(String pingTimeout) {
    TreeMap<String, String> options = new TreeMap<>();
    options.put("network.ping-timeout", pingTimeout);
    return options;
  }

  final GlusterVolume volume(NodePorts via) {
    return require(awaitKnown(via.gluster()::volumes), DATA);
  }

  private boolean brickIs(NodePorts via, int index, Brick.State state) {
    return via.gluster()
        .volumes()
        .ifKnown()
        .map(volumes -> volumes.get(DATA))
        .filter(volume -> volume.bricks().get(index).state() == state)
        .isPresent();
  }

  /** Creates a started volume that is mounted on the first node. */
  final List<NodePorts> volume() {
    List<NodePorts> nodes = pool(3);
    NodePorts first = nodes.getFirst();
    List<BrickLocation> locations = createBricks(nodes, 1);
    assertDone(() -> first.gluster().create(DATA, locations, 0, options("5")));
    assertDone(() -> first.gluster().start(DATA));
    for (int index = 0; index < 3; index++) {
      int brick = index;
      eventually(() -> brickIs(first, brick, Brick.State.ONLINE));
    }
    assertDone(() ->
        first
            .host()
            .mount(
                DATA,
                MOUNT_POINT,
                new MountStatus.Source.Volume(DATA),
                nodes.stream().map(NodePorts::name).toList()));
    return nodes;
  }

  @Test
  void createsVolumeWithOptionsAndStartsIt() {
    List<NodePorts> nodes = pool(3);
    NodePorts first = nodes.getFirst();
    List<BrickLocation> locations = createBricks(nodes, 1);
    assertDone(() -> first.gluster().create(DATA, locations, 0, options("5")));
    assertEquals(GlusterVolume.State.CREATED, volume(nodes.get(2)).state());
    assertEquals(3, volume(first).replicas());
    assertEquals("5", volume(first).options().get("network.ping-timeout"));
    assertEquals(
        new BrickContent.Claimed(volume(first).id()),
        require(awaitKnown(first.host()::bricks), DATA).bricks().get(1));
    assertInstanceOf(Fact.Unknown.class, volume(first).pendingHeals());
    assertRejected(() -> first.gluster().create(DATA, locations, 0, options("5")));
    assertDone(() -> first.gluster().start(DATA));
    assertDone(() -> first.gluster().start(DATA));
    eventually(() -> brickIs(nodes.get(1), 2, Brick.State.ONLINE));
    assertDone(() -> nodes.get(1).gluster().set(DATA, options("7")));
    eventually(() -> "7".equals(volume(first).options().get("network.ping-timeout")));
  }

  @Test
  void createsVolumeFromDirectoryThatAnEarlierAttemptHasMarked() {
    List<NodePorts> nodes = pool(3);
    NodePorts first = nodes.getFirst();
    BrickLocation directory = createBricks(List.of(first), 1).getFirst();
    assertDone(() -> first.gluster().createFromDirectory(DATA, directory));
    assertDone(() -> first.gluster().delete(DATA));

    assertDone(() -> first.gluster().createFromDirectory(DATA, directory));
    assertDone(() -> first.gluster().start(DATA));

    eventually(() -> brickIs(nodes.get(1), 0, Brick.State.ONLINE));
  }

  @Test
  void deletesUnstartedVolumeButBricksStayMarked() {
    List<NodePorts> nodes = pool(3);
    NodePorts first = nodes.getFirst();
    List<BrickLocation> locations = createBricks(nodes, 1);
    assertDone(() -> first.gluster().create(DATA, locations, 0, options("5")));
    emptyBrick(first);
    assertDone(() -> first.gluster().delete(DATA));
    eventually(() -> awaitKnown(nodes.get(2).gluster()::volumes).isEmpty());
    assertRejected(() -> first.gluster().create(DATA, locations, 0, options("5")));
    List<BrickLocation> others = createBricks(nodes, 2);
    assertDone(() -> first.gluster().create(DATA, others, 0, options("5")));
    assertDone(() -> first.gluster().start(DATA));
    assertRejected(() -> first.gluster().delete(DATA));
  }

  @Test
  void killsClientsThenStopsAndDeletesVolume() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    eventually(() -> isMountResponsive(first));

    assertDone(first.gluster()::killClients);
    eventually(() -> !isMountResponsive(first));

    assertDone(() -> first.gluster().stop(DATA));
    assertRejected(() -> first.gluster().stop(DATA));
    eventually(() -> volume(nodes.get(2)).state() == GlusterVolume.State.STOPPED);
    assertDone(() -> first.gluster().delete(DATA));
  }

  @Test
  void rejectsOperationsOnMissingVolume() {
    NodePorts node = nodes().fresh(1).getFirst();
    assertRejected(() -> node.gluster().set(DATA, options("5")));
    assertRejected(() -> node.gluster().start(DATA));
    assertRejected(() -> node.gluster().heal(DATA));
    assertRejected(() -> node.gluster().delete(DATA));
  }

  @Test
  void rejectsBrickOfAnotherVolume() {
    List<NodePorts> nodes = pool(3);
    NodePorts first = nodes.getFirst();
    List<BrickLocation> locations = createBricks(nodes, 1);
    assertDone(() -> first.gluster().create(DATA, locations, 0, options("5")));
    VolumeName other = new VolumeName("other");
    assertRejected(() -> first.gluster().create(other, locations, 0, options("5")));
    assertFalse(awaitKnown(first.gluster()::volumes).containsKey(other));
  }

  @Test
  void createsNoVolumeWhenABrickDirectoryIsMissing() {
    List<NodePorts> nodes = pool(3);
    createBricks(nodes.subList(0, 2), 1);
    List<BrickLocation> locations = nodes.stream().map(node -> brick(node, 1)).toList();
    assertRejected(() -> nodes.getFirst().gluster().create(DATA, locations, 0, options("5")));
    assertTrue(awaitKnown(nodes.getFirst().gluster()::volumes).isEmpty());
  }

  @Test
  void healsBrickAfterItsNodeReturns() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    PeerId third = self(nodes.get(2));
    nodes().sync(nodes.get(2));
    nodes().powerOff(nodes.get(2));
    eventually(() -> brickIs(first, 2, Brick.State.UNKNOWN));
    eventually(() -> !isConnectedPeer(first, third));
    assertDone(
        () -> first.host().createStandardDirectories(MOUNT_POINT, VolumeSpec.Layout.STANDARD));
    nodes().boot(nodes.get(2));
    eventually(() -> brickIs(first, 2, Brick.State.ONLINE));
    assertDone(() -> first.gluster().heal(DATA));
    eventually(() -> volume(first).pendingHeals().equals(Fact.known(0)));
  }

  /** Gluster rejects a heal until all self-heal daemons are running. */
  @Test
  void volumeStartRestartsSelfHealDaemon() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    PeerId third = self(nodes.get(2));
    killSelfHealDaemon(nodes.get(2));
    eventually(() -> volume(first).selfHealOffline().equals(Optional.of(Set.of(third))));
    assertDone(() -> first.gluster().start(DATA));
    assertDone(() -> first.gluster().heal(DATA));
    assertFalse(volume(first).hasSelfHealOffline());
  }

  @Test
  void replacesBrickWithEmptyOne() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    assertRejected(() ->
        first
            .gluster()
            .replace(
                DATA, nodes.get(2).name().value(), brick(nodes.get(2), 2), brick(nodes.get(2), 1)));
    replaceBrick(nodes.get(2), first);
  }

  final void resumeHealing(NodePorts node) {
    assertDone(() ->
        node.gluster().set(DATA, new TreeMap<>(Map.of(GlusterVolume.SELF_HEAL_OPTION, "on"))));
  }

  @Test
  void changesReplicaCountAndArbiter() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    List<BrickLocation> fourth = createBricks(List.of(first), 2);
    assertDone(() -> first.gluster().addBricks(DATA, fourth, 4, 0));
    eventually(() -> brickIs(first, 3, Brick.State.ONLINE));
    assertEquals("off", volume(first).options().get(GlusterVolume.SELF_HEAL_OPTION));
    assertRejected(() -> first.gluster().heal(DATA));
    resumeHealing(first);
    assertDone(() -> first.gluster().heal(DATA));
    eventually(() -> volume(first).pendingHeals().equals(Fact.known(0)));

    List<BrickLocation> old = List.of(brick(first, 1), brick(nodes.get(2), 1));
    assertDone(() -> first.gluster().removeBricks(DATA, old, 2, Map.of()));
    assertEquals(fourth.getFirst().path(), volume(first).bricks().getLast().path());
    assertEquals(
        new BrickContent.Claimed(volume(first).id()),
        require(awaitKnown(first.host()::bricks), DATA).bricks().get(1));

    List<BrickLocation> arbiter = createBricks(List.of(nodes.get(2)), 3);
    assertDone(() -> first.gluster().addBricks(DATA, arbiter, 3, 1));
    assertEquals(1, volume(first).arbiters());
    List<BrickLocation> another = createBricks(List.of(first), 4);
    assertRejected(() -> first.gluster().addBricks(DATA, another, 4, 0));
    assertRejected(() -> first.gluster().removeBricks(DATA, fourth, 2, Map.of()));
  }

  @Test
  void detachesStoppedPeerOnlyAfterItsBrickIsRemoved() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    NodePorts third = nodes.get(2);
    PeerId id = self(third);
    nodes().powerOff(third);
    eventually(() -> !isConnectedPeer(first, id) && !isConnectedPeer(nodes.get(1), id));

    assertRejected(() -> first.gluster().detach(third.name().value()));
    assertDone(() -> first.gluster().removeBricks(DATA, List.of(brick(third, 1)), 2, Map.of()));
    assertDone(() -> first.gluster().detach(third.name().value()));
    assertDone(() -> first.gluster().detach(third.name().value()));
    eventually(() -> !awaitKnown(nodes.get(1).gluster()::pool).peers().containsKey(id));
  }

  /** The replacement fails because glusterd cannot mount the volume. */
  @Test
  void resyncsVolumeFromPeersAfterFailedReplaceBrick() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    deleteClientVolfiles(first);
    assertDone(() -> first.host().createBrick(DATA, brick(first, 2)));
    assertInstanceOf(
        DaemonResult.Indeterminate.class,
        awaitResult(() ->
            first.gluster().replace(DATA, first.name().value(), brick(first, 1), brick(first, 2))));
    awaitFullyConnected(nodes);
    eventually(() -> awaitKnown(first.gluster()::volumes).containsKey(DATA));
    assertEquals(brick(first, 1).path(), volume(first).bricks().getFirst().path());
    assertDone(() -> first.host().createBrick(DATA, brick(first, 3)));
    assertDone(() ->
        first.gluster().replace(DATA, first.name().value(), brick(first, 1), brick(first, 3)));
    assertEquals(brick(first, 3).path(), volume(nodes.get(1)).bricks().getFirst().path());
  }

  private void replaceBrick(NodePorts node, NodePorts first) {
    BrickLocation oldBrick = brick(node, 1);
    BrickLocation newBrick = brick(node, 2);
    assertDone(() -> node.host().createBrick(DATA, newBrick));
    assertDone(() -> first.gluster().replace(DATA, oldBrick.node().value(), oldBrick, newBrick));
    assertEquals(newBrick.path(), volume(first).bricks().get(2).path());
    eventually(() -> brickIs(first, 2, Brick.State.ONLINE));
    assertDone(() -> first.gluster().heal(DATA));
    eventually(() -> volume(first).pendingHeals().equals(Fact.known(0)));
  }

  @Test
  void lostBrickStaysOfflineAndCanBeReplaced() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    NodePorts third = nodes.get(2);
    emptyBrick(third);
    eventually(() -> brickIs(first, 2, Brick.State.OFFLINE));
    assertDone(() -> first.gluster().start(DATA));
    assertEquals(
        new BrickContent.Uninitialized(volume(first).id()),
        require(awaitKnown(third.host()::bricks), DATA).bricks().get(1));
    assertTrue(brickIs(first, 2, Brick.State.OFFLINE));
    replaceBrick(third, first);
  }

  @Test
  void startsLocalBrickWithoutMarkingLostOnes() {
    List<NodePorts> nodes = volume();
    NodePorts first = nodes.getFirst();
    NodePorts second = nodes.get(1);
    NodePorts third = nodes.get(2);
    emptyBrick(third);
    killBrick(second);
    eventually(() -> brickIs(first, 2, Brick.State.OFFLINE));
    eventually(() -> brickIs(first, 1, Brick.State.OFFLINE));
    assertDone(() -> second.gluster().startLocalBrick(DATA));
    eventually(() -> brickIs(first, 1, Brick.State.ONLINE));
    assertEquals(Brick.State.OFFLINE, volume(first).bricks().get(2).state());
    assertEquals(
        new BrickContent.Empty(), require(awaitKnown(third.host()::bricks), DATA).bricks().get(1));
  }

  @Test
  void resetDaemonRejoinsPoolByProbing() {
    List<NodePorts> nodes = volume();
    NodePorts third = nodes.get(2);
    PeerId self = self(third);
    assertDone(third.gluster()::reset);
    assertDone(third.gluster()::reset);
    assertEquals(self, self(third));
    assertTrue(awaitKnown(third.gluster()::pool).peers().isEmpty());
    assertTrue(awaitKnown(third.gluster()::volumes).isEmpty());
    assertDone(() -> third.gluster().probe(nodes.getFirst().name()));
    awaitFullyConnected(nodes);
    eventually(() -> brickIs(third, 2, Brick.State.ONLINE));
    eventually(() -> brickIs(nodes.getFirst(), 2, Brick.State.ONLINE));
    assertEquals(volume(nodes.getFirst()).id(), volume(third).id());
    eventually(() -> volume(third).pendingHeals().equals(Fact.known(0)));
  }
}
