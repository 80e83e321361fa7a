package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.core.value.BlockVolumeName.STORE;
import static org.personalcontainers.core.value.BlockVolumeName.STORE_MOUNT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.gluster.plan.VolumeOptions;

/** The behavior that the simulated and the real block devices share. */
abstract class BlockDevicesContract extends PortContract {
  static final BlockVolumeName VOLUME = new BlockVolumeName("blog_data");
  static final long SIZE = 64L << 20;
  private static final long TOO_LARGE = 1L << 50;
  private static final HostPath ROOT = new HostPath("/gluster/volumes/blocks");

  /** Tries a synced write to the data directory of the volume. */
  abstract boolean canWrite(NodePorts node);

  /** Writes a file of this size to the data directory of the volume, and syncs it. */
  abstract void fill(NodePorts node, long bytes);

  /** Damages the detached image so that "e2fsck -p" cannot repair it. */
  abstract void damageImage(NodePorts node);

  /** Deletes the fence from the kernel and keeps its files. */
  abstract void flushFence(NodePorts node);

  @Test
  void keepsDataWhenVolumeGrowsAndMoves() {
    List<NodePorts> nodes = store();
    NodePorts first = nodes.get(0);
    NodePorts second = nodes.get(1);
    assertEquals(BlockStatus.NONE, status(first));
    assertDone(() -> blocks(first).attach(VOLUME, 1, Optional.of(SIZE)));
    assertDone(() -> blocks(first).attach(VOLUME, 1, Optional.of(SIZE)));
    assertEquals(BlockStatus.State.MOUNTED, device(first).state());
    assertEquals(SIZE, device(first).sizeBytes());
    assertTrue(canWrite(first));
    fill(first, SIZE * 5 / 8);
    assertTrue(device(first).usedPercent() >= 60);

    assertOutdated(() -> blocks(first).grow(VOLUME, 2, 2 * SIZE));
    assertRejected(() -> blocks(first).grow(VOLUME, 1, TOO_LARGE));
    assertDone(() -> blocks(first).grow(VOLUME, 1, 2 * SIZE));
    assertDone(() -> blocks(first).grow(VOLUME, 1, SIZE));
    BlockStatus.Device grown = device(first);
    assertEquals(2 * SIZE, grown.sizeBytes());
    assertTrue(grown.usedPercent() >= 30 && grown.usedPercent() < 60, grown::toString);
    BlockStatus.Device moved = device(first);

    assertDone(() -> blocks(first).detach(Optional.of(VOLUME), 1));
    assertDone(() -> blocks(first).detach(Optional.of(VOLUME), 1));
    assertTrue(status(first).hasReleased(VOLUME, 1));
    assertFalse(canWrite(first));
    assertDone(() -> blocks(second).attach(VOLUME, 2, Optional.of(SIZE)));
    assertEquals(
        new BlockStatus.Device(
            2, BlockStatus.State.MOUNTED, moved.sizeBytes(), moved.usedPercent()),
        device(second));
  }

  @Test
  void refusesLateStepsAlsoAfterPowerCut() {
    NodePorts node = store().getFirst();
    assertDone(() -> blocks(node).detach(Optional.empty(), 2));
    assertOutdated(() -> blocks(node).attach(VOLUME, 2, Optional.of(SIZE)));
    assertDone(() -> blocks(node).attach(VOLUME, 4, Optional.of(SIZE)));
    assertOutdated(() -> blocks(node).attach(VOLUME, 5, Optional.empty()));
    assertDone(() -> blocks(node).detach(Optional.of(VOLUME), 3));
    assertDone(() -> blocks(node).detach(Optional.empty(), 1));
    assertEquals(4, device(node).generation());
    assertTrue(canWrite(node));

    nodes().sync(node);
    nodes().powerOff(node);
    nodes().boot(node);
    assertEquals(new BlockStatus(3, new TreeMap<>(), BrickFence.NONE, true), status(node));
    awaitStore(node);
    assertOutdated(() -> blocks(node).attach(VOLUME, 3, Optional.empty()));
    assertDone(() -> blocks(node).attach(VOLUME, 4, Optional.empty()));
    assertTrue(canWrite(node));
  }

  @Test
  void leavesMissingOrDamagedImageDetached() {
    NodePorts node = store().getFirst();
    assertRejected(() -> blocks(node).attach(VOLUME, 1, Optional.empty()));
    assertRejected(() -> blocks(node).attach(VOLUME, 1, Optional.of(TOO_LARGE)));
    assertDone(() -> blocks(node).attach(VOLUME, 1, Optional.of(SIZE)));
    assertDone(() -> blocks(node).detach(Optional.of(VOLUME), 1));
    damageImage(node);
    assertRejected(() -> blocks(node).attach(VOLUME, 2, Optional.of(SIZE)));
    assertEquals(Map.of(), status(node).devices());
    assertFalse(canWrite(node));
  }

  @Test
  void reportsFailedDeviceUntilItIsDetached() {
    List<NodePorts> nodes = store();
    NodePorts node = nodes.getFirst();
    assertDone(() -> blocks(node).attach(VOLUME, 1, Optional.of(SIZE)));
    assertDone(node.gluster()::killClients);
    eventually(() -> !canWrite(node) && device(node).state() == BlockStatus.State.FAILED);
    assertOutdated(() -> blocks(node).attach(VOLUME, 1, Optional.empty()));
    assertDone(() -> blocks(node).detach(Optional.of(VOLUME), 1));
    assertTrue(status(node).hasReleased(VOLUME, 1));
    // The kernel answers from its cache for a moment after the client has died.
    eventually(() -> !hasStore(node));
    mount(node, nodes);
    assertDone(() -> blocks(node).attach(VOLUME, 2, Optional.empty()));
    assertTrue(canWrite(node));
  }

  @Test
  void fenceStopsHolderAtOnceAndSurvivesPowerCut() {
    List<NodePorts> nodes = store();
    NodePorts holder = nodes.get(0);
    NodePorts second = nodes.get(1);
    NodePorts third = nodes.get(2);
    assertDone(() -> blocks(holder).attach(VOLUME, 1, Optional.of(SIZE)));
    BrickFence fence =
        new BrickFence(
            2,
            new TreeSet<>(List.of(holder.name())),
            new TreeSet<>(List.of(second.address(), third.address())));
    assertDone(() -> blocks(second).fence(fence));
    assertTrue(canWrite(holder), "its own brick and the third are a quorum");
    assertDone(() -> blocks(third).fence(fence));
    assertFalse(canWrite(holder));
    assertOutdated(() -> blocks(third).fence(BrickFence.NONE));

    flushFence(third);
    assertFalse(status(third).fenceEnforced());
    nodes().sync(third);
    nodes().powerOff(third);
    nodes().boot(third);
    awaitStore(third);
    eventually(() -> status(third).equals(BlockStatus.NONE.withFence(fence)));
    assertDone(() -> blocks(holder).detach(Optional.of(VOLUME), 2));
    eventually(() -> !hasStore(holder));

    BrickFence lifted = new BrickFence(3, new TreeSet<>(), new TreeSet<>());
    nodes.forEach(node -> assertDone(() -> blocks(node).fence(lifted)));
    awaitStore(holder);
    assertDone(() -> blocks(holder).attach(VOLUME, 4, Optional.empty()));
    assertTrue(canWrite(holder));
  }

  /** Returns three nodes that have a brick of the block store, and have mounted it. */
  final List<NodePorts> store() {
    List<NodePorts> nodes = nodes().fresh(3);
    writeHosts(nodes);
    nodes.forEach(node -> assertDone(node.host()::configureGlusterd));
    NodePorts first = nodes.getFirst();
    nodes.stream().skip(1).forEach(node -> assertDone(() -> first.gluster().probe(node.name())));
    nodes.forEach(node -> eventually(() -> connectedPeers(node) == 2));
    nodes.forEach(node -> assertDone(() -> node.host().createBrick(STORE, brick(node))));
    List<BrickLocation> bricks = nodes.stream().map(BlockDevicesContract::brick).toList();
    TreeMap<String, String> options = new TreeMap<>(VolumeOptions.BLOCK_STORE);
    options.putAll(VolumeOptions.SHARDING);
    options.put("network.ping-timeout", "5");
    options.put("cluster.heal-timeout", "60");
    assertDone(() -> first.gluster().create(STORE, bricks, 0, options));
    assertDone(() -> first.gluster().start(STORE));
    eventually(() ->
        require(awaitKnown(first.gluster()::volumes), STORE).bricks().stream()
            .allMatch(brick -> brick.state() == Brick.State.ONLINE));
    nodes.forEach(node -> mount(node, nodes));
    return nodes;
  }

  private long connectedPeers(NodePorts node) {
    return awaitKnown(node.gluster()::pool).peers().values().stream()
        .filter(peer -> peer.connection() == GlusterPeer.Connection.CONNECTED)
        .filter(peer -> peer.state() == GlusterPeer.State.IN_CLUSTER)
        .count();
  }

  private static BrickLocation brick(NodePorts node) {
    return new BrickLocation(node.name(), ROOT, 1, new BrickId(node.name() + "-1"));
  }

  private void mount(NodePorts node, List<NodePorts> nodes) {
    List<NodeName> servers = nodes.stream().map(NodePorts::name).toList();
    MountStatus.Source source = new MountStatus.Source.Volume(STORE);
    assertDone(() -> node.host().mount(STORE, STORE_MOUNT, source, servers));
    awaitStore(node);
  }

  private void awaitStore(NodePorts node) {
    eventually(() -> hasStore(node));
  }

  private boolean hasStore(NodePorts node) {
    MountStatus mount = awaitKnown(node.host()::mounts).get(STORE_MOUNT);
    return mount != null && mount.health() == MountStatus.Health.RESPONSIVE;
  }

  static BlockDevices blocks(NodePorts node) {
    return node.host().blocks();
  }

  final BlockStatus status(NodePorts node) {
    return awaitKnown(blocks(node)::status);
  }

  BlockStatus.Device device(NodePorts node) {
    return require(status(node).devices(), VOLUME);
  }

  private void assertOutdated(Supplier<DaemonResult> action) {
    assertInstanceOf(DaemonResult.Outdated.class, awaitDefiniteResult(action));
  }
}
