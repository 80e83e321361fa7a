package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/** Tests the commands sent to Gluster and how their results are classified. */
class GlusterOperationsTest {
  private static final VolumeName DATA = new VolumeName("data");
  private static final HostPath ROOT = new HostPath("/gluster/volumes/data");
  private static final NodeName SELF = new NodeName("pi1");
  private static final PeerId LOST = new PeerId("0dc682b4-eb30-437c-b927-431fa8193e00");

  private final ScriptedCommandRunner runner =
      new ScriptedCommandRunner()
          .respond("getent", "192.168.77.11 pi1\n")
          .respond("/dev/tcp/", "")
          .respond("find " + ROOT + "/brick.1", ROOT + "/brick.1\n")
          .respondWithSample("volume info", "volume-info.xml")
          .respondWithSample("pool list", "pool-list-fresh.xml");
  private final GlusterCliAdapter gluster = new GlusterCliAdapter(SELF, runner, Duration.ZERO);

  private static BrickLocation location(String node, int number) {
    return new BrickLocation(
        new NodeName(node), ROOT, number, new BrickId("brick-" + node + "-" + number));
  }

  private static SortedMap<String, String> options(String... pairs) {
    TreeMap<String, String> options = new TreeMap<>();
    for (int index = 0; index < pairs.length; index += 2) {
      options.put(pairs[index], pairs[index + 1]);
    }
    return options;
  }

  private DaemonResult create(SortedMap<String, String> options) {
    return gluster.create(
        DATA, List.of(location("pi1", 1), location("pi2", 1), location("pi3", 1)), 0, options);
  }

  private List<Supplier<DaemonResult>> commands() {
    return List.of(
        () -> create(options()),
        () -> gluster.set(DATA, options("network.ping-timeout", "5")),
        () -> gluster.start(DATA),
        () -> gluster.replace(DATA, "pi3", location("pi3", 1), location("pi3", 2)),
        () -> gluster.heal(DATA),
        () -> gluster.probe(new NodeName("pi2")));
  }

  /** Returns the gluster commands that ran, except the preceding pool queries. */
  private List<String> glusterCommands() {
    return runner.executedMatching("gluster --mode").stream()
        .filter(line -> !line.endsWith("pool list"))
        .toList();
  }

  private static String reason(DaemonResult result) {
    return assertInstanceOf(DaemonResult.Rejected.class, result).reason();
  }

  @Test
  void reportsSuccess() {
    runner.respondWithSample("--mode=script", "done.xml");
    for (Supplier<DaemonResult> command : commands()) {
      assertEquals(new DaemonResult.Done(), command.get());
    }
  }

  @Test
  void reportsUnknownOutcomeWhenDaemonIsDown() {
    runner.respond("--mode=script", new CommandRunner.Exited(1, GlusterSamples.DAEMON_DOWN, ""));
    for (Supplier<DaemonResult> command : commands()) {
      assertInstanceOf(DaemonResult.Indeterminate.class, command.get());
    }
    assertInstanceOf(DaemonResult.Indeterminate.class, gluster.restore(LOST));
  }

  @Test
  void reportsUnknownOutcomeWhenCommandTimesOut() {
    runner.respond("--mode=script", new CommandRunner.Aborted("timed out after 60 s"));
    for (Supplier<DaemonResult> command : commands()) {
      assertInstanceOf(DaemonResult.Indeterminate.class, command.get());
    }
  }

  @Test
  void reportsUnknownOutcomeWhenGlusterRequestTimesOut() {
    runner.respond("--mode=script", new CommandRunner.Exited(1, "Error : Request timed out\n", ""));
    for (Supplier<DaemonResult> command : commands()) {
      assertInstanceOf(DaemonResult.Indeterminate.class, command.get());
    }
  }

  @Test
  void reportsBusyDuringAnotherTransaction() {
    runner.respondWithSample("--mode=script", "busy.xml");
    runner.respond(
        "volume heal",
        new CommandRunner.Exited(
            1,
            "Launching heal operation to perform index self heal on volume data has been"
                + " unsuccessful:\n",
            "Another transaction is in progress for data. Please try again after some time.\n"));
    for (Supplier<DaemonResult> command : commands()) {
      assertInstanceOf(DaemonResult.Busy.class, command.get());
    }
  }

  @Test
  void rejectsNodesMissingFromHostsFile() {
    runner.respond("getent", new CommandRunner.Exited(2, "", ""));
    assertTrue(reason(gluster.probe(new NodeName("pi2"))).contains("hosts file"));
    assertTrue(reason(create(options())).contains("hosts file"));
    assertTrue(
        reason(gluster.replace(DATA, "pi3", location("pi3", 1), location("pi3", 2)))
            .contains("hosts file"));
    assertEquals(List.of(), glusterCommands());
  }

  @Test
  void looksUpAllNamesAtOnceAndReportsMissingOne() {
    runner.respondWithSample("volume create", "done.xml");
    assertEquals(new DaemonResult.Done(), create(options()));
    assertEquals(List.of("getent -s files hosts pi1 pi2 pi3"), runner.executedMatching("getent"));
    CommandRunner.Result missing = new CommandRunner.Exited(2, "192.168.77.11 pi1\n", "");
    runner.respond("hosts pi1 pi2 pi3", missing).respond("hosts pi2", missing);
    assertEquals("pi2 is not in the hosts file", reason(create(options())));
  }

  @Test
  void createsVolumeWithoutForceAndSetsOptions() {
    runner
        .respondWithSample("volume create", "done.xml")
        .respondWithSample("volume set", "done.xml");
    assertEquals(new DaemonResult.Done(), create(options("auth.allow", "a,b", "x.y", "5")));
    assertEquals(
        List.of(
            "gluster --mode=script --xml volume create data replica 3"
                + " pi1:/gluster/volumes/data/brick.1 pi2:/gluster/volumes/data/brick.1"
                + " pi3:/gluster/volumes/data/brick.1",
            "gluster --mode=script --xml volume set data auth.allow a,b x.y 5"),
        glusterCommands());
    assertEquals(List.of("sync -f " + ROOT + "/brick.1"), runner.executedMatching("sync"));
  }

  @Test
  void passesReplicaAndArbiterCountsOnlyWhenNeeded() {
    runner.respondWithSample("volume create", "done.xml");
    gluster.create(DATA, List.of(location("pi1", 1)), 0, options());
    gluster.create(
        DATA, List.of(location("pi1", 1), location("pi2", 1), location("pi3", 1)), 1, options());
    List<String> creations = runner.executedMatching("volume create");
    assertTrue(creations.get(0).endsWith("create data pi1:/gluster/volumes/data/brick.1"));
    assertTrue(creations.get(1).contains("create data replica 3 arbiter 1 pi1:"));
  }

  @Test
  void forcesCreationOnRootPartition() {
    runner
        .respondWithSample("volume create", "root-partition.xml")
        .respondWithSample("force", "done.xml");
    assertEquals(new DaemonResult.Done(), create(options()));
    assertTrue(runner.executedMatching("volume create").get(1).endsWith(" force"));
  }

  @Test
  void neverForcesOverExistingVolumeId() {
    runner
        .respondWithSample("volume create", "root-partition-and-volume-id.xml")
        .respondWithSample("force", "done.xml");
    assertTrue(reason(create(options())).contains("already part of a volume"));
    assertEquals(List.of(), runner.executedMatching("force"));
  }

  @Test
  void rejectsNonEmptyLocalBrick() {
    runner.respondWithSample("--mode=script", "done.xml").respond("find", "");
    assertTrue(reason(create(options())).contains("not an empty directory"));
    DaemonResult replaced = gluster.replace(DATA, "pi3", location("pi3", 1), location("pi1", 2));
    assertTrue(reason(replaced).contains("brick.2"));
    assertEquals(List.of(), glusterCommands());
  }

  @Test
  void reportsIncompleteCreationWhenOptionsFail() {
    runner
        .respondWithSample("volume create", "done.xml")
        .respondWithSample("volume set", "busy.xml");
    DaemonResult result = create(options("x.y", "5"));
    DaemonResult.Indeterminate partial = assertInstanceOf(DaemonResult.Indeterminate.class, result);
    assertTrue(partial.reason().contains("setting its options failed"), partial.reason());
  }

  @Test
  void skipsOptionsThatAreAlreadySet() {
    runner.respond(
        "volume info", GlusterSamples.text("volume-info.xml").replace(">dockerdir<", ">data<"));
    assertEquals(new DaemonResult.Done(), gluster.set(DATA, options("nfs.disable", "on")));
    assertEquals(List.of(), runner.executedMatching("volume set"));
    runner.respondWithSample("volume set", "done.xml");
    assertEquals(new DaemonResult.Done(), gluster.set(DATA, options("nfs.disable", "off")));
    assertEquals(1, runner.executedMatching("volume set data nfs.disable off").size());
  }

  @Test
  void rejectsOptionsThatLookLikeFlags() {
    reason(gluster.set(DATA, options("--remote-host", "mallory")));
    reason(gluster.set(DATA, options("x.y", "--remote-host=mallory")));
    reason(create(options("x.y", "--log-file=/etc/passwd")));
    assertEquals(List.of(), glusterCommands());
  }

  @Test
  void reportsBusyWhileSelfHealDaemonStarts() {
    runner.respond(
        "volume heal",
        new CommandRunner.Exited(
            1,
            "Launching heal operation to perform index self heal on volume data has been"
                + " unsuccessful:\n",
            "Glusterd Syncop Mgmt brick op 'Heal' failed. Please check glustershd log file for"
                + " details.\n"));
    assertInstanceOf(DaemonResult.Busy.class, gluster.heal(DATA));
  }

  @Test
  void reportsUnknownOutcomeAfterPartialCommit() {
    runner.respond(
        "volume start",
        "<cliOutput><opRet>-1</opRet><opErrno>30800</opErrno><opErrstr>Commit failed on pi2. Please"
            + " check log file for details.</opErrstr></cliOutput>");
    assertInstanceOf(DaemonResult.Indeterminate.class, gluster.start(DATA));
  }

  @Test
  void runsNoCommandWhilePeerFailureIsUndetected() {
    runner
        .respondWithSample("pool list", "pool-list.xml")
        .respond("24007\" pi3", new CommandRunner.Aborted("timed out after 3 s"));
    for (Supplier<DaemonResult> command : commands()) {
      assertTrue(
          assertInstanceOf(DaemonResult.Busy.class, command.get())
              .reason()
              .startsWith("peer pi3 is unreachable"));
    }
    assertEquals(List.of(), glusterCommands());
  }

  /**
   * Runs a pool-wide command while pi3 is listed as connected but connecting to it fails with this
   * error.
   */
  private DaemonResult setOptionAfterConnectError(String error) {
    runner
        .respondWithSample("pool list", "pool-list.xml")
        .respondWithSample("volume set", "done.xml")
        .respond("24007\" pi3", new CommandRunner.Exited(1, "", "bash: connect: " + error));
    return gluster.set(DATA, options("auth.allow", "pi1,pi2"));
  }

  @Test
  void waitsOnlyForUnreachableHosts() {
    assertInstanceOf(DaemonResult.Busy.class, setOptionAfterConnectError("No route to host"));
    assertInstanceOf(DaemonResult.Busy.class, setOptionAfterConnectError("Connection timed out"));
    assertInstanceOf(DaemonResult.Busy.class, setOptionAfterConnectError("Network is unreachable"));
    assertEquals(new DaemonResult.Done(), setOptionAfterConnectError("Connection refused"));
  }

  /** The removed peer's name is unroutable, but its daemon stays connected. */
  @Test
  void doesNotWaitForRemovedPeer() {
    runner.respond("hosts pi3", "255.255.255.255 pi3\n");
    assertEquals(new DaemonResult.Done(), setOptionAfterConnectError("Network is unreachable"));
    assertEquals(1, runner.executedMatching("volume set data auth.allow pi1,pi2").size());
  }

  @Test
  void namesOldBricksAsThePoolKnowsThem() {
    runner.respondWithSample("--mode=script", "done.xml");
    gluster.replace(DATA, "10.0.0.3", location("pi3", 1), location("pi4", 2));
    gluster.removeBricks(
        DATA,
        List.of(location("pi2", 1), location("pi3", 1)),
        1,
        Map.of(new NodeName("pi3"), "10.0.0.3"));
    assertEquals(
        List.of(
            "gluster --mode=script --xml volume replace-brick data 10.0.0.3:%s/brick.1 pi4:%s/brick.2 commit force"
                .formatted(ROOT, ROOT),
            "gluster --mode=script --xml volume remove-brick data replica 1 pi2:%s/brick.1 10.0.0.3:%s/brick.1 force"
                .formatted(ROOT, ROOT)),
        glusterCommands());
  }
}
