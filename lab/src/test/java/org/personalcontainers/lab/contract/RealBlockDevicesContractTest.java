package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.status.ShardChecksums;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.gluster.brick.BrickImage;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the block device contract against loop devices, GlusterFS and nftables. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealBlockDevicesContractTest extends BlockDevicesContract {
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  private static final String BRICK = "/gluster/volumes/blocks/brick.1";

  private RealLab lab;
  @AutoClose private RealContractNodes nodes;

  @BeforeAll
  void setUp(RealLab realLab) {
    lab = realLab;
    nodes = new RealContractNodes(lab, new HostAndGluster());
  }

  private static final class HostAndGluster implements RealContractNodes.Ports {
    @Override
    public HostSystem host(Path root, CommandRunner runner) {
      return new LinuxHost(root, runner, Duration.ZERO, (address, responses) -> {});
    }

    /** The link to a node's root has the node's name. */
    @Override
    public GlusterDaemon gluster(Path root, CommandRunner runner) {
      NodeName name = new NodeName(String.valueOf(root.getFileName()));
      return new GlusterCliAdapter(name, runner, Duration.ZERO, HANDSHAKE_TIMEOUT);
    }
  }

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  @Override
  boolean canWrite(NodePorts node) {
    String file = "of=" + VOLUME.dataDirectory() + "/probe";
    return lab.node(node.name())
        .run("dd", "if=/dev/urandom", file, "bs=4k", "count=1", "conv=fsync")
        .ok();
  }

  @Override
  void fill(NodePorts node, long bytes) {
    nodes.shell(
        node,
        "cd %s && head -c %d /dev/zero > large && sync large"
            .formatted(VOLUME.dataDirectory(), bytes));
  }

  /** In automatic mode, e2fsck does not use the backup superblocks. */
  @Override
  void damageImage(NodePorts node) {
    nodes.shell(node, "dd if=/dev/zero of=" + VOLUME.image() + " bs=4k count=1 conv=notrunc,fsync");
  }

  @Override
  void flushFence(NodePorts node) {
    nodes.shell(node, "nft delete table inet personal_containers_fence");
  }

  /**
   * One brick fences an idle holder, so no write fails there. The holder then writes to the other
   * two until the second fence, and the volume moves to the node with the outdated brick.
   */
  @Test
  void keepsWritesAcknowledgedBetweenTwoFences() {
    List<NodePorts> all = store();
    NodePorts holder = all.get(0);
    NodePorts current = all.get(1);
    NodePorts outdated = all.get(2);
    assertDone(() -> blocks(holder).attach(VOLUME, 1, Optional.of(SIZE)));
    nodes.shell(holder, "sync -f " + VOLUME.dataDirectory());
    String idle =
        "getfattr -n trusted.afr.dirty -e hex /gluster/volumes/blocks/brick.1/*.img | grep '=0x0*$'";
    eventually(() -> lab.node(outdated.name()).run("sh", "-c", idle).ok());
    BrickFence fence =
        new BrickFence(
            2,
            new TreeSet<>(List.of(holder.name())),
            new TreeSet<>(List.of(current.address(), outdated.address())));
    assertDone(() -> blocks(outdated).fence(fence));

    RealNode writer = lab.node(holder.name());
    String file = VOLUME.dataDirectory() + "/lines";
    writer.shell(": > /run/acknowledged");
    writer.output(
        "systemd-run",
        "--unit=writer",
        "sh",
        "-c",
        "while echo >> %1$s && sync %1$s; do echo >> /run/acknowledged; done".formatted(file));
    eventually(() -> lines(holder, "/run/acknowledged") >= 20);
    assertDone(() -> blocks(current).fence(fence));
    eventually(() -> !writer.run("systemctl", "is-active", "writer").ok());

    assertDone(() -> blocks(outdated).attach(VOLUME, 3, Optional.empty()));
    int acknowledged = lines(holder, "/run/acknowledged");
    int stored = lines(outdated, file);
    assertTrue(stored >= acknowledged, stored + " of " + acknowledged + " lines are stored");
  }

  /** A client that tries to reach the dead node needs at least 5 s. */
  @Test
  void startsTheClientWithoutWaitingForTheFencedNode() {
    List<NodePorts> all = store();
    NodePorts holder = all.get(0);
    NodePorts dead = all.get(2);
    BrickFence fence =
        new BrickFence(
            1,
            new TreeSet<>(List.of(dead.name())),
            new TreeSet<>(List.of(holder.address(), all.get(1).address())));
    RealNode node = lab.node(holder.name());
    // The fence's own resets have the dead node's address too, but arrive on lo.
    node.output(
        "nft",
        "table ip test { chain in { type filter hook input priority 0; iif != lo ip saddr %s drop; }; }"
            .formatted(dead.address()));
    try {
      assertDone(() -> blocks(holder).fence(fence));
      assertDone(() -> blocks(holder).attach(VOLUME, 2, Optional.of(SIZE)));
    } finally {
      node.output("nft", "delete table ip test");
    }

    Duration mounting =
        clientTimestamp(node, "ActiveEnter").minus(clientTimestamp(node, "InactiveExit"));
    assertTrue(mounting.isPositive() && mounting.toSeconds() < 4, "mounted in " + mounting);
    eventually(() ->
        !node.output("nft", "list set inet personal_containers_fence refused").contains("24007"));
  }

  private static Duration clientTimestamp(RealNode node, String event) {
    String property = "--property=" + event + "TimestampMonotonic";
    String micros =
        node.output("systemctl", "show", "--value", property, VOLUME.clientMount().value());
    return Duration.of(Long.parseLong(micros.strip()), ChronoUnit.MICROS);
  }

  /** SQLite does this when it cannot roll back its journal. */
  @Test
  void reportsFailedDeviceIfAnAppOnlyRepeatsAFailedSync() {
    List<NodePorts> all = store();
    NodePorts holder = all.getFirst();
    assertDone(() -> blocks(holder).attach(VOLUME, 1, Optional.of(SIZE)));
    RealNode node = lab.node(holder.name());
    String app =
        """
        import contextlib, os, subprocess, sys, time
        file = os.open(sys.argv[1] + "/file", os.O_RDWR | os.O_CREAT)
        os.pwrite(file, b"old", 0)
        os.fsync(file)
        os.pwrite(file, b"new", 0)
        subprocess.run(["nft", sys.argv[2]], check=True)
        with contextlib.suppress(OSError):
            os.fsync(file)
        subprocess.run(["nft", "delete table ip test"], check=True)
        while True:
            with contextlib.suppress(OSError):
                os.fsync(file)
            time.sleep(0.2)
        """;
    String cut =
        "table ip test { chain out { type filter hook output priority 0; ip daddr { %s, %s } tcp dport 24009-24135 drop; }; }"
            .formatted(all.get(1).address(), all.get(2).address());
    node.output(
        "systemd-run", "--unit=app", "python3", "-c", app, VOLUME.mountPoint().value(), cut);
    try {
      eventually(() -> device(holder).state() == BlockStatus.State.FAILED);
    } finally {
      node.output("systemctl", "stop", "app");
    }
  }

  @Test
  void listsTheShardsThatAreBeingWritten() {
    List<NodePorts> all = store();
    assertDone(() -> blocks(all.get(0)).attach(VOLUME, 1, Optional.of(SIZE)));
    String write =
        "while dd if=/dev/urandom of=%s/large bs=1M count=30 oflag=direct conv=notrunc; do :; done"
            .formatted(VOLUME.dataDirectory());
    lab.node(all.get(0).name()).output("systemd-run", "sh", "-c", write);

    BrickImage copy = copyOn(all.get(1));
    eventually(() -> assertDoesNotThrow(copy::dirtyShards).numbers().contains(2));
  }

  /** The holder has died in a write that reached only the third brick. */
  @Test
  void makesTheCopiesOfDirtyShardEqualBeforeItAttaches() {
    List<NodePorts> all = store();
    assertDone(() -> blocks(all.get(0)).attach(VOLUME, 1, Optional.of(SIZE)));
    assertDone(() -> blocks(all.get(0)).detach(Optional.of(VOLUME), 1));
    nodes.shell(
        all.get(2),
        "printf x | dd of=$(ls " + BRICK + "/.shard/*.3) bs=1 seek=9999999 conv=notrunc,fsync");
    assertEquals(2, versions(all, 3));

    assertDone(() ->
        blocks(all.get(1))
            .attach(
                VOLUME,
                2,
                Optional.empty(),
                new DirtyShards(new TreeSet<>(Set.of(3, 99))),
                Optional.empty()));

    assertEquals(1, versions(all, 3));
  }

  @Test
  void attachesImageFromBeforeShardingAndWaitsWhileShardingIsOff() {
    List<NodePorts> all = store();
    NodePorts node = all.getFirst();
    BlockVolumeName sharded = new BlockVolumeName("sharded");
    assertDone(() -> blocks(node).attach(sharded, 1, Optional.of(SIZE)));
    assertDone(() -> blocks(node).detach(Optional.of(sharded), 1));
    nodes.shell(node, "gluster --mode=script volume set blocks features.shard off");
    assertInstanceOf(DaemonResult.Busy.class, blocks(node).attach(sharded, 2, Optional.empty()));
    assertInstanceOf(DaemonResult.Busy.class, blocks(node).attach(VOLUME, 2, Optional.of(SIZE)));
    nodes.shell(
        node,
        "fallocate -l 64M %1$s && mkfs.ext4 -q -b 4096 -E nodiscard %1$s && sync %1$s"
            .formatted(VOLUME.image()));
    nodes.shell(node, "gluster --mode=script volume set blocks features.shard on");

    assertDone(() -> blocks(node).attach(VOLUME, 2, Optional.empty()));
    assertDone(() -> blocks(node).grow(VOLUME, 2, 2 * SIZE));
    fill(node, SIZE);
    assertDone(() -> blocks(node).detach(Optional.of(VOLUME), 2));

    assertEquals(
        Long.toString(2 * SIZE),
        lab.node(node.name()).shell("stat --format=%s " + BRICK + "/" + VOLUME.imageName()));
    assertEquals(1, versions(all, 5));
  }

  /** A crash during a growth can leave a size that is too small. */
  @Test
  void correctsImageSizeBelowThatOfItsFileSystem() {
    List<NodePorts> all = store();
    NodePorts node = all.getFirst();
    assertDone(() -> blocks(node).attach(VOLUME, 1, Optional.of(SIZE)));
    fill(node, SIZE / 2);
    String checksum = "cksum " + VOLUME.dataDirectory() + "/large";
    String before = lab.node(node.name()).shell(checksum);
    assertDone(() -> blocks(node).detach(Optional.of(VOLUME), 1));
    String size = "0x%016x%048x".formatted(SIZE / 2, 0);
    all.forEach(each ->
        nodes.shell(
            each,
            "setfattr -n trusted.glusterfs.shard.file-size -v %s %s/%s"
                .formatted(size, BRICK, VOLUME.imageName())));

    assertDone(() -> blocks(node).attach(VOLUME, 2, Optional.empty()));

    assertEquals(before, lab.node(node.name()).shell(checksum));
  }

  /** Container nodes cannot turn the request off, so Gluster must refuse it. */
  @Test
  void zeroesRangeOnRequest() {
    NodePorts node = store().getFirst();
    assertDone(() -> blocks(node).attach(VOLUME, 1, Optional.of(SIZE)));
    nodes.shell(
        node,
"""
set -e
device=$(findmnt -no SOURCE %1$s)
# The kernel refuses writes to a mounted device, and removes it when its last user is gone.
exec 3< $device
umount %1$s
head -c 4096 /dev/urandom | dd of=$device bs=4k seek=15000 oflag=direct iflag=fullblock
blkdiscard --force --zeroout --offset $((15000 * 4096)) --length 4096 $device
dd if=$device bs=4k skip=15000 count=1 iflag=direct | cmp -n 4096 - /dev/zero
"""
            .formatted(VOLUME.mountPoint()));
  }

  /** This process reads the node's files below a prefix, which the node's commands do not have. */
  private BrickImage copyOn(NodePorts node) {
    RealNode real = lab.node(node.name());
    String prefix = real.hostPath("/").toString();
    CommandRunner runner =
        (timeout, argv, input) ->
            nodes
                .runner(node.name())
                .run(
                    timeout,
                    argv.stream().map(it -> it.replace(prefix, "")).toList(),
                    input.replace(prefix, ""));
    return new BrickImage(runner, real.hostPath(BRICK), VOLUME);
  }

  private long versions(List<NodePorts> all, int shard) {
    List<ShardChecksums> copies =
        all.stream()
            .map(node ->
                assertDoesNotThrow(
                    () -> copyOn(node).checksums(shard, lab.node(node.name()).hostPath("/run"))))
            .toList();
    copies.forEach(copy -> assertEquals(Optional.empty(), copy.error()));
    return copies.stream().map(ShardChecksums::checksums).distinct().count();
  }

  private int lines(NodePorts node, String file) {
    return Integer.parseInt(lab.node(node.name()).shell("cat " + file + " 2> /dev/null | wc -l"));
  }
}
