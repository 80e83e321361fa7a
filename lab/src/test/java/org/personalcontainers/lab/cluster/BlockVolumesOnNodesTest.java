package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.api.storage.CopyDifference;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.cluster.CommitLog.Writer;
import org.personalcontainers.lab.cluster.DatabaseStack.Database;
import org.personalcontainers.lab.drill.harness.HealthProbe;
import org.personalcontainers.lab.drill.harness.PacketFilter;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests block volumes while PostgreSQL and SQLite commit. BlockVolumeOnVmTest covers growth. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BlockVolumesOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** Longer than the managers and the swarm need to notice a lost node. */
  private static final Duration OUTAGE = Duration.ofSeconds(25);

  private static final BlockVolumeName POSTGRES = Database.POSTGRES.volume();
  private static final String AGENT = "personal-containers-agent";
  private static final String MANAGER = "personal-containers-manager";
  private static final String BRICK_PROCESS = "glusterfsd .*--volfile-id blocks[.]";
  private static final Pattern BRICK_PORT = Pattern.compile("--brick-port (\\d+)");

  private RealLab lab;
  private BlockStoreProbe store;
  @AutoClose private DatabaseStack databases;

  /** The writer of PostgreSQL at the start of a test. */
  private Writer writer;

  private RealNode holder;
  private long lastEvent;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    store = new BlockStoreProbe(lab);
    CatalogueCluster.bootstrap(lab);
    ClusterHealthCheck.await(lab, TIMEOUT);
    databases = DatabaseStack.deploy(lab);
  }

  @BeforeEach
  void awaitThreeCopies() {
    ClusterHealthCheck.await(lab, TIMEOUT);
    store.awaitHealed();
    writer = databases.awaitCommit(Database.POSTGRES);
    holder = databases.node(writer);
    lastEvent = events().last();
  }

  @Test
  @Order(1)
  void givesPlainNamedVolumeThreeCopiesAndTheFilesOfTheImage() {
    BlockVolumeName volume = new BlockVolumeName("plain_data");
    LabStack stack = deployIdle("plain", "");

    RealNode node = onlyMount(volume);
    String files =
        node.shell("docker run --rm --entrypoint ls " + DatabaseStack.SQLITE_IMAGE + " /usr/lib");
    assertFalse(files.isEmpty());
    assertEquals(
        files, node.output("docker", "exec", stack.container(node, "idle"), "ls", "/usr/lib"));
    assertEquals(files, node.output("ls", volume.dataDirectory().value()));
    assertEquals(
        List.of(1L << 30, 1L << 30, 1L << 30),
        store.copies(volume).stream().map(BlockStoreProbe.Copy::sizeBytes).toList());
    VolumeList.NamedVolume listed = listed(volume);
    assertEquals(StorageKind.BLOCK, listed.kind());
    assertEquals(Optional.of(node.name()), listed.node());
    assertEquals(3, listed.copies());

    stack.remove();
    await("the volume to be detached", () -> store.mountedOn(volume).isEmpty());
    assertFalse(node.run("test", "-e", volume.dataDirectory().value()).ok());
  }

  @Test
  @Order(2)
  void stopsAtItsLimitWithFinding() {
    BlockVolumeName volume = new BlockVolumeName("limited_data");
    LabStack stack = deployIdle("limited", "x-size: 64M");

    String file = "of=" + volume.dataDirectory() + "/large";
    CommandResult result = onlyMount(volume).run("dd", "if=/dev/zero", file, "bs=1M", "count=100");

    assertTrue(result.err().contains("No space left on device"), result::toString);
    awaitFinding(FindingCode.BLOCK_VOLUME_FILLING, volume);
    assertEquals(64L << 20, store.copies(volume).getFirst().sizeBytes());
    stack.remove();
  }

  @Test
  @Order(3)
  void movesNothingWhileOnlyTheAgentIsDown() {
    List<Writer> writers = databases.awaitCommits();

    holder.output("systemctl", "stop", AGENT);
    Await.elapse(OUTAGE);
    holder.output("systemctl", "start", AGENT);
    ClusterHealthCheck.await(lab, TIMEOUT);

    databases.verifyUninterrupted(writers);
    assertFalse(hasEvent(EventType.NODE_FENCED, EventSubject.node(holder.name())));
  }

  @Test
  @Order(4)
  void commitsAndRestartsWithoutManagers() {
    List<Writer> writers = databases.awaitCommits();

    lab.nodes().forEach(node -> node.output("systemctl", "stop", MANAGER));
    try {
      Await.elapse(OUTAGE);
      databases.verifyUninterrupted(writers);
      holder.output("docker", "kill", databases.stack().container(holder, "postgres"));
      assertEquals(writer.address(), databases.awaitRestart(writer).address());
    } finally {
      lab.nodes().forEach(node -> node.output("systemctl", "start", "--no-block", MANAGER));
    }

    databases.verify();
  }

  @Test
  @Order(5)
  void drainMovesVolumeWithoutFence() {
    LabStack.pcctl(lab, "node drain " + holder + " --yes");
    try {
      databases.awaitMove(writer);
      awaitEvent(EventType.VOLUME_MOVED, subject(POSTGRES));

      assertEquals(postgresNode().name(), onlyMount(POSTGRES).name());
      assertFalse(hasEvent(EventType.NODE_FENCED, EventSubject.node(holder.name())));
    } finally {
      LabStack.pcctl(lab, "node activate " + holder + " --yes");
    }
    databases.verify();
  }

  @Test
  @Order(6)
  void failsOverAfterPowerCutAndReadmitsTheNode() {
    lab.kill(List.of(holder.name()));
    try {
      databases.awaitMove(writer);
      assertTrue(others(holder).stream().allMatch(BlockStoreProbe::enforcesFence));
      databases.verify();
    } finally {
      lab.boot(holder.name(), BrickDiskState.ATTACHED);
    }
    List<Writer> moved = databases.awaitCommits();

    awaitEvent(EventType.NODE_READMITTED, EventSubject.node(holder.name()));
    ClusterHealthCheck.await(lab, TIMEOUT);

    assertTrue(lab.nodes().stream().noneMatch(BlockStoreProbe::enforcesFence));
    assertTrue(holder.run("test", "-f", POSTGRES.image().value()).ok());
    databases.verifyUninterrupted(moved);
  }

  @Test
  @Order(7)
  void remountsAfterFileSystemError() {
    holder.output("mount", "-o", "remount,abort", POSTGRES.mountPoint().value());

    assertEquals(writer.address(), databases.awaitRestart(writer).address());
    await(
        "a healthy status that mentions the I/O error",
        () -> {
          HealthProbe probe = HealthProbe.run(holder);
          return probe.isHealthy()
              && probe.report().orElseThrow().findings().stream()
                  .anyMatch(it ->
                      it.code() == FindingCode.BLOCK_VOLUME_IO_ERROR
                          && it.concerns(subject(POSTGRES)));
        });
    databases.verify();
  }

  @Test
  @Order(8)
  void recoversAfterGlusterClientIsKilled() {
    assertTrue(new InstalledHealFix(holder).isLoadedByMount(BlockVolumeName.CLIENT_ROOT + "/.*"));
    holder.output("pkill", "-KILL", "-f", BlockStoreProbe.CLIENT_PROCESS);

    databases.awaitRestart(writer);
    ClusterHealthCheck.await(lab, TIMEOUT);
    databases.verify();
  }

  @Test
  @Order(9)
  void leavesDamagedImageDetachedAndUnchanged() {
    BlockVolumeName volume = new BlockVolumeName("damaged_data");
    LabStack stack = deployIdle("damaged", "x-size: 64M");
    stack.stop();
    holder.shell("dd if=/dev/zero of=" + volume.image() + " bs=4k count=1 conv=notrunc,fsync");
    BlockStoreProbe.Copy copy = store.copies(volume).getFirst();
    List<String> checksums = copy.checksums();

    LabStack.pcctl(lab, "stack start damaged --yes --no-wait");
    try {
      awaitFinding(FindingCode.BLOCK_VOLUME_DETACHED, volume);

      assertEquals(List.of(), store.mountedOn(volume));
      lab.nodes().forEach(node -> assertEquals("", stack.container(node, "idle")));
      assertEquals(checksums, copy.checksums());
    } finally {
      stack.remove();
    }
  }

  @Test
  @Order(10)
  void detachesAfterDockerIsKilled() {
    holder.output("pkill", "-KILL", "-x", "dockerd");
    databases.awaitRestart(writer);
    ClusterHealthCheck.await(lab, TIMEOUT);

    // If Docker restarted quickly, the volume has not moved yet.
    LabStack.pcctl(lab, "node drain " + holder + " --yes");
    try {
      await(
          "the volumes to be detached",
          () -> holder.output("ls", "/run/personal-containers/blocks").isEmpty());
    } finally {
      LabStack.pcctl(lab, "node activate " + holder + " --yes");
    }
    databases.verify();
  }

  /**
   * The holder loses only the managers and the swarm, so it stays fenced and can try the bricks.
   */
  @Test
  @Order(11)
  void fenceHoldsForAllAddressesAcrossRestartsWithoutFirewall() {
    String second = holder.address().replaceFirst("[0-9]+$", "250");
    setFirewall(false);
    holder.output("ip", "address", "add", second + "/24", "dev", "eth0");
    for (RealNode node : others(holder)) {
      await("the brick on " + node + " to be open", () -> reachesBrick(holder, second, node));
    }

    PacketFilter.isolateControlPlane(holder);
    try {
      databases.awaitMove(writer);
      RealNode newHolder = postgresNode();
      RealNode third = others(holder, newHolder).getFirst();
      assertFenced(newHolder, third, second);
      assertFenced(third, newHolder, second);

      restartBrick(third);
      assertFenced(third, newHolder, second);

      // Without its agent, the node can have only the rules that it loaded at boot.
      third.output("systemctl", "mask", AGENT);
      third.reboot();
      assertFenced(third, newHolder, second);
    } finally {
      PacketFilter.clear(holder);
      holder.run("ip", "address", "del", second + "/24", "dev", "eth0");
      for (RealNode node : LabStack.runningNodes(lab)) {
        node.shell("systemctl unmask %1$s && systemctl start --no-block %1$s".formatted(AGENT));
      }
    }

    setFirewall(true);
    ClusterHealthCheck.await(lab, TIMEOUT);
    assertEquals(postgresNode().name(), onlyMount(POSTGRES).name());
    databases.verify();
  }

  @Test
  @Order(12)
  void reportsChangedByteWhileTheDatabaseWritesAndRepairsItFromTheChosenCopy() {
    assertTrue(verify().ok());
    BlockStoreProbe.Copy damaged = store.copies(POSTGRES).get(1);
    // Damages the third block, which ext4 reserves for growth. The rest of its shard is in use.
    damaged
        .node()
        .shell("printf x | dd of=" + damaged.path() + " seek=12287 bs=1 conv=notrunc,fsync");

    CommandResult result = verify();

    assertEquals(1, result.exitCode(), result::toString);
    CopyDifference expected =
        new CopyDifference(new TreeSet<>(Set.of(0)), new TreeSet<>(Set.of(damaged.node().name())));
    assertEquals(Optional.of(expected), listed(POSTGRES).difference());
    awaitFinding(FindingCode.BLOCK_VOLUME_COPIES_DIFFER, POSTGRES);
    assertEquals("x", endOfThirdBlock(damaged.node(), damaged.path()));

    LabStack.pcctl(
        lab,
        "volume resolve " + POSTGRES + " --keep " + others(damaged.node()).getFirst() + " --yes");

    assertEquals(
        "x", endOfThirdBlock(damaged.node(), "/gluster/volumes/blocks/brick.1.split-brain/*/0"));
    assertEquals("0", endOfThirdBlock(damaged.node(), damaged.path()));
    assertEquals(Optional.empty(), listed(POSTGRES).difference());
    databases.verify();
    assertTrue(verify().ok());
  }

  private static String endOfThirdBlock(RealNode node, String file) {
    return node.shell("head -c 12288 " + file + " | tail -c 1 | tr '\\0' 0");
  }

  private CommandResult verify() {
    return holder.runWithin(TIMEOUT, "pcctl", "volume", "verify", POSTGRES.value());
  }

  /** Container nodes cannot resize a mounted file system. */
  @Test
  @Order(13)
  void growsAtTheNextAttachAsItsFindingSays() {
    BlockVolumeName volume = new BlockVolumeName("growing_data");
    LabStack stack = deployIdle("growing", "x-initial-size: 128M");
    assertEquals(Optional.of(128L << 20), listed(volume).sizeBytes());

    onlyMount(volume).output("fallocate", "--length", "80M", volume.dataDirectory() + "/large");
    awaitFinding(FindingCode.BLOCK_VOLUME_FILLING, volume);
    LabStack.pcctl(lab, "stack stop growing --yes");
    assertEquals(List.of(), store.mountedOn(volume));
    stack.start();

    await("the volume to grow", () -> listed(volume).sizeBytes().equals(Optional.of(256L << 20)));
    stack.remove();
  }

  /** Another node's connection shows that the brick is listening. */
  private void assertFenced(RealNode brick, RealNode allowed, String secondAddress) {
    await(
        allowed + " to reach the brick on " + brick,
        () -> reachesBrick(allowed, allowed.address(), brick));
    assertFalse(reachesBrick(holder, holder.address(), brick), "the node's address");
    assertFalse(reachesBrick(holder, secondAddress, brick), "a second address");
  }

  private static boolean reachesBrick(RealNode client, String source, RealNode brick) {
    return BRICK_PORT
        .matcher(brick.run("pgrep", "-af", BRICK_PROCESS).out())
        .results()
        .anyMatch(port ->
            client.run("nc", "-z", "-w3", "-s", source, brick.address(), port.group(1)).ok());
  }

  private static void restartBrick(RealNode node) {
    String old = node.output("pgrep", "-f", BRICK_PROCESS);
    node.output("pkill", "-KILL", "-f", BRICK_PROCESS);
    await(
        "a new brick process on " + node,
        () -> {
          node.runWithin(TIMEOUT, "gluster --mode=script volume start blocks force".split(" "));
          CommandResult current = node.run("pgrep", "-f", BRICK_PROCESS);
          return current.ok() && !current.text().equals(old);
        });
  }

  private void setFirewall(boolean enabled) {
    String spec =
        LabStack.pcctl(lab, "cluster show --output yaml").replaceAll("(?m)^firewall:.*", "");
    String apply = "printf '%s\\nfirewall: %s\\n' \"$1\" $2 | pcctl cluster apply --yes --file -";
    holder.outputWithin(TIMEOUT, "sh", "-c", apply, "sh", spec, Boolean.toString(enabled));
  }

  /** The volume covers a directory in which the image has files. */
  private LabStack deployIdle(String name, String volumeOptions) {
    LabStack stack = new LabStack(lab, name);
    stack.deploy(
        """
        services:
          idle:
            image: %s
            entrypoint: [sleep, "100000"]
            stop_signal: SIGKILL
            volumes: [data:/usr/lib]
        volumes:
          data: {%s}
        """
            .formatted(DatabaseStack.SQLITE_IMAGE, volumeOptions));
    await(
        "a container of " + name,
        () -> lab.nodes().stream().anyMatch(node -> !stack.container(node, "idle").isEmpty()));
    return stack;
  }

  private RealNode onlyMount(BlockVolumeName volume) {
    List<RealNode> nodes = store.mountedOn(volume);
    assertEquals(1, nodes.size(), () -> volume + " is mounted on " + nodes);
    return nodes.getFirst();
  }

  private RealNode postgresNode() {
    return databases.node(databases.awaitCommit(Database.POSTGRES));
  }

  private List<RealNode> others(RealNode... excluded) {
    return lab.nodes().stream()
        .filter(node -> List.of(excluded).stream().noneMatch(it -> it.name().equals(node.name())))
        .toList();
  }

  private VolumeList.NamedVolume listed(BlockVolumeName volume) {
    return json("volume ls", VolumeList.class).named().stream()
        .filter(named -> named.name().equals(volume.value()))
        .findFirst()
        .orElseThrow();
  }

  private void awaitFinding(FindingCode code, BlockVolumeName volume) {
    await(
        "the finding " + code,
        () ->
            HealthProbe.run(holder).confirmedProblems().stream()
                .anyMatch(finding -> finding.code() == code && finding.concerns(subject(volume))));
  }

  private void awaitEvent(EventType type, EventSubject subject) {
    await("the event " + type, () -> hasEvent(type, subject));
  }

  private boolean hasEvent(EventType type, EventSubject subject) {
    return events().events().stream()
        .anyMatch(event ->
            event.id() > lastEvent && event.type() == type && event.subject().equals(subject));
  }

  private EventList events() {
    return json("events", EventList.class);
  }

  private <T> T json(String command, Class<T> type) {
    String output = LabStack.pcctl(lab, command + " --output json");
    return JsonCodec.large(type).read(output.getBytes(StandardCharsets.UTF_8));
  }

  private static EventSubject subject(BlockVolumeName volume) {
    return EventSubject.Kind.VOLUME.named(volume);
  }

  private static void await(String description, BooleanSupplier condition) {
    Await.until(TIMEOUT, Duration.ofSeconds(2), description, condition);
  }
}
