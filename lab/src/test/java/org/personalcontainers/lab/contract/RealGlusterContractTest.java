package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.heal.MountSwitchJob;
import org.personalcontainers.gluster.heal.VolfileHold;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the Gluster contract against the real daemons. */
@RealNodes(3)
class RealGlusterContractTest extends GlusterContract {
  /** Simulates a new file that one brick lost in a power cut. */
  private static final String SIMULATE_LOST_FILE =
      """
      cd /gluster/volumes/data/brick.1
      number=$(getfattr -n trusted.gfid -e hex lost | sed -n 's/^trusted.gfid=0x//p')
      number=$(echo "$number" | sed -E 's/^(.{8})(.{4})(.{4})(.{4})(.{12})$/\\1-\\2-\\3-\\4-\\5/')
      handle=.glusterfs/$(echo "$number" | cut -c1-2)/$(echo "$number" | cut -c3-4)/$number
      test -e "$handle"
      if [ "$1" = lose ]; then
          rm "$handle" lost
      else
          setfattr -n trusted.afr.dirty -v 0x000000010000000000000000 lost
          mkdir -p .glusterfs/indices/dirty
          touch ".glusterfs/indices/dirty/${handle##*/}"
      fi
      """;

  /**
   * Succeeds once the write has finished. The client clears its dirty xattr about a second later.
   */
  private static final String WRITE_FINISHED =
      """
      ! getfattr --absolute-names -n trusted.afr.dirty -e hex /gluster/volumes/data/brick.1/lost \\
          2> /dev/null | grep -q '=0x0*[1-9a-f]'
      """;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final RealLab lab;
  private final RealGlusterNodes nodes;

  RealGlusterContractTest(RealLab lab) {
    this.lab = lab;
    this.nodes = new RealGlusterNodes(lab);
  }

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  @Override
  void emptyBrick(NodePorts node) {
    nodes.emptyBrick(node);
  }

  @Override
  boolean isMountResponsive(NodePorts node) {
    return lab.node(node.name()).run("ls", MOUNT_POINT.toString()).ok();
  }

  @Override
  void killBrick(NodePorts node) {
    nodes.killBrick(node);
  }

  @Override
  void killSelfHealDaemon(NodePorts node) {
    nodes.killSelfHealDaemon(node);
  }

  @Override
  void deleteClientVolfiles(NodePorts node) {
    nodes.deleteClientVolfiles(node);
  }

  @Override
  void interruptHandshake(NodePorts node, PeerId peer) {
    nodes.interruptHandshake(node, peer);
  }

  @Test
  void healsNewFileThatOneBrickLost() {
    NodePorts first = volume().getFirst();
    lab.node("pi1").output("sh", "-ec", "echo kept > /mnt/data/lost; sync /mnt/data/lost");
    lab.nodes()
        .forEach(node ->
            nodes.eventually(TIMEOUT, () -> node.run("sh", "-c", WRITE_FINISHED).exitCode() == 0));
    lab.node("pi3").output("sh", "-ec", SIMULATE_LOST_FILE, "sh", "lose");
    nodes.eventually(TIMEOUT, () -> isMarkedAsLost(first));

    nodes.eventually(TIMEOUT, () -> isHealthyAfterHeal(first));

    assertEquals(
        "kept", lab.node("pi3").output("cat", "/gluster/volumes/data/brick.1/lost").strip());
    assertEquals(
        "",
        lab.node("pi1").output("sh", "-c", "grep personal-containers-heal /proc/mounts || true"));
  }

  @Test
  void fillsNewBrickAfterOutdatedClientChangedRoot() {
    NodePorts first = volume().getFirst();
    // A client with a fixed volfile simulates one that has not yet received the new brick.
    lab.node("pi1")
        .shell(
            """
            set -e
            mkdir -p /mnt/data/idle /mnt/data/busy /mnt/old
            echo kept > /mnt/data/idle/file
            cp /var/lib/glusterd/vols/data/trusted-data.tcp-fuse.vol /run/old.vol
            glusterfs -f /run/old.vol --xlator-option=data-replicate-0.optimistic-change-log=off /mnt/old
            """);
    List<BrickLocation> added = createBricks(List.of(first), 2);
    assertDone(() -> first.gluster().addBricks(DATA, added, 4, 0));
    nodes.eventually(TIMEOUT, () -> volume(first).allBricksOnline());
    String rootEntry =
        "/gluster/volumes/data/brick.1/.glusterfs/indices/xattrop/00000000-0000-0000-0000-000000000001";
    lab.node("pi1").shell("test -e %s && touch /mnt/old && umount /mnt/old".formatted(rootEntry));
    lab.nodes()
        .forEach(node -> nodes.eventually(TIMEOUT, () -> !node.run("test", "-e", rootEntry).ok()));
    lab.node("pi1").shell("echo new > /mnt/data/busy/file");
    resumeHealing(first);

    nodes.eventually(TIMEOUT, () -> isHealthyAfterHeal(first));

    assertEquals(
        "kept", lab.node("pi1").output("cat", "/gluster/volumes/data/brick.2/idle/file").strip());
  }

  @Test
  void newBrickGetsWritesOfOutdatedClient() throws Exception {
    NodePorts first = volume().getFirst();
    List<BrickLocation> added = createBricks(List.of(first), 2);
    overwriteThroughOutdatedClient(
        first, added.getFirst(), () -> first.gluster().addBricks(DATA, added, 4, 0));
  }

  @Test
  void secondBrickGetsWritesOfOutdatedClientEvenIfOptionIsNotSet() throws Exception {
    List<NodePorts> members = volume();
    NodePorts first = members.getFirst();
    resumeHealing(first);
    List<BrickLocation> others = List.of(brick(members.get(1), 1), brick(members.get(2), 1));
    assertDone(() -> first.gluster().removeBricks(DATA, others, 1, Map.of()));
    CommandRunner real = new NsenterProcessRunner(lab.node("pi1"));
    CommandRunner failing =
        (timeout, argv, input) ->
            argv.contains("set")
                ? new CommandRunner.Aborted("interrupted")
                : real.run(timeout, argv, input);
    GlusterCliAdapter gluster = new GlusterCliAdapter(first.name(), failing, Duration.ZERO);
    List<BrickLocation> added = createBricks(List.of(members.get(1)), 2);
    overwriteThroughOutdatedClient(
        first, added.getFirst(), () -> gluster.addBricks(DATA, added, 2, 0));
  }

  @Test
  void heldMountKeepsWritingAndSwitchesWhenReleased() throws Exception {
    NodePorts first = volume().getFirst();
    List<BrickLocation> added = createBricks(List.of(first), 2);
    RealNode node = lab.node("pi1");
    CommandRunner runner = new NsenterProcessRunner(node);
    MountSwitchJob job =
        new MountSwitchJob(runner, new BackgroundJob.AwaitMounts(DATA, added.getFirst().path()));

    new VolfileHold(runner, DATA).start();
    assertDone(() -> first.gluster().addBricks(DATA, added, 4, 0));
    // A mount that is not held switches in this time.
    Await.elapse(Duration.ofSeconds(5));
    node.shell("echo held > /mnt/data/file && sync /mnt/data/file");
    assertEquals(List.of("/mnt/data"), job.outdatedMounts());

    job.run();
    assertEquals("held", node.output("cat", "/mnt/data/file").strip());
    assertFalse(node.output("nft", "list", "tables").contains("volfile"));
  }

  /** A client with a fixed volfile never learns of the new brick. */
  private void overwriteThroughOutdatedClient(
      NodePorts first, BrickLocation added, Supplier<DaemonResult> addBrick) throws Exception {
    RealNode node = lab.node("pi1");
    node.shell(
        """
        set -e
        mkdir -p /mnt/old
        cp /var/lib/glusterd/vols/data/trusted-data.tcp-fuse.vol /run/old.vol
        glusterfs -f /run/old.vol --fs-display-name=pi1:/data /mnt/old
        echo old > /mnt/old/file
        """);
    MountSwitchJob job =
        new MountSwitchJob(
            new NsenterProcessRunner(node), new BackgroundJob.AwaitMounts(DATA, added.path()));
    try {
      assertEquals(List.of("/mnt/data", "/mnt/old"), job.outdatedMounts());
      assertDone(addBrick);
      // A self-heal daemon that is not paused copies the file in this time.
      Await.elapse(Duration.ofSeconds(10));
      node.shell("echo new 1<> /mnt/old/file && sync /mnt/old/file");
      assertEquals(List.of("/mnt/old"), job.outdatedMounts());
    } finally {
      node.output("umount", "/mnt/old");
    }
    job.run();
    resumeHealing(first);

    nodes.eventually(TIMEOUT, () -> isHealthyAfterHeal(first));

    assertEquals("new", lab.node(added.node()).output("cat", added.path() + "/file").strip());
  }

  @Test
  void daemonRejoinsPoolDespiteTruncatedStateFiles() {
    List<NodePorts> members = volume();
    NodePorts first = members.getFirst();
    restartWithEmptyFile("vols/data/info");
    nodes.eventually(TIMEOUT, () -> isHealthy(first));
    restartWithEmptyFile("vols/data/bricks/pi2*");
    nodes.eventually(TIMEOUT, () -> isHealthy(first));
    restartWithEmptyFile("peers/" + self(members.get(2)));
    awaitFullyConnected(members);
    nodes.eventually(TIMEOUT, () -> isHealthy(first));
  }

  @Test
  void defersChangesWhileAPeerHasJustBecomeUnreachable() {
    NodePorts first = volume().getFirst();
    TreeMap<String, String> change = new TreeMap<>(Map.of("network.ping-timeout", "7"));
    NodeName third = new NodeName("pi3");
    lab.disconnect(third);
    try {
      assertInstanceOf(DaemonResult.Busy.class, first.gluster().set(DATA, change));
    } finally {
      lab.reconnect(third);
    }
    assertEquals("5", volume(first).options().get("network.ping-timeout"));
    assertDone(() -> first.gluster().set(DATA, change));
  }

  private void restartWithEmptyFile(String file) {
    lab.node("pi1")
        .shell(
            """
            set -e
            systemctl stop glusterd
            truncate -s 0 /var/lib/glusterd/%s
            systemctl start glusterd
            """
                .formatted(file));
  }

  /** Returns true if all bricks are online and reachable, and no heal is pending. */
  private static boolean isHealthy(NodePorts via) {
    return via.gluster()
        .volumes()
        .ifKnown()
        .map(volumes -> volumes.get(DATA))
        .filter(volume -> volume.pendingHeals().equals(Fact.known(0)))
        .isPresent();
  }

  /** Gluster's crawl can clear one dirty xattr before the others are set. */
  private boolean isMarkedAsLost(NodePorts via) {
    lab.node("pi1").output("sh", "-ec", SIMULATE_LOST_FILE, "sh", "mark");
    lab.node("pi2").output("sh", "-ec", SIMULATE_LOST_FILE, "sh", "mark");
    return volume(via).pendingHeals().equals(Fact.known(1));
  }

  private boolean isHealthyAfterHeal(NodePorts via) {
    assertDone(() -> via.gluster().heal(DATA));
    return volume(via).pendingHeals().equals(Fact.known(0));
  }
}
