package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Brick.State;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.command.GlusterVolumeInfo;

/** Tests reading the pool and its volumes. A failure must never be reported as an absence. */
class GlusterStatusTest extends HealthyPoolFixture {
  private static final CommandRunner.Result LOCK_CONFLICT =
      new CommandRunner.Exited(
          0,
          "<?xml"
              + " version=\"1.0\"?><cliOutput><opRet>-1</opRet><opErrno>30802</opErrno><opErrstr>Another"
              + " transaction is in progress for dockerdir.</opErrstr></cliOutput>",
          "");

  private static final String VOLUME_OMITTED =
      "<cliOutput><opRet>0</opRet><volStatus><volumes/></volStatus></cliOutput>";

  private GlusterPool pool() {
    return gluster.pool().ifKnown().orElseThrow(() -> new AssertionError(gluster.pool()));
  }

  private List<State> states() {
    return volume().bricks().stream().map(Brick::state).toList();
  }

  private void assertVolumesUnknown(String reason) {
    Fact.Unknown<?> unknown = assertInstanceOf(Fact.Unknown.class, gluster.volumes());
    assertTrue(unknown.reason().contains(reason), unknown.reason());
  }

  @Test
  void readsLocalUuidAndPeers() {
    healthy();
    assertEquals(new PeerId("035cd3ca-b12b-4976-a85d-ce208f231dfb"), pool().self());
    PeerId second = new PeerId("2fcf2256-7bb1-446d-93da-1f965a39abb5");
    assertEquals(
        new GlusterPeer(
            second, "pi2", GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER),
        pool().peers().get(second));
    assertEquals(2, pool().peers().size());
  }

  @Test
  void freshDaemonHasNoPeersOrVolumes() {
    runner
        .respondWithSample("pool list", "pool-list-fresh.xml")
        .respondWithSample("volume info", "no-volumes.xml");
    assertTrue(pool().peers().isEmpty());
    assertTrue(gluster.volumes().ifKnown().orElseThrow().isEmpty());
    assertEquals(List.of(), runner.executedMatching("volume status"));
  }

  @Test
  void distinguishesPeerStates() {
    healthy()
        .respond(
            "pool list",
            GlusterSamples.text("pool-list.xml")
                .replaceFirst("<state>3", "<state>6")
                .replace(
                    "<connected>1</connected>\n      <state>3",
                    "<connected>0</connected>\n<state>4"));
    assertEquals(
        List.of(GlusterPeer.State.JOINING, GlusterPeer.State.REJECTED),
        pool().peers().values().stream().map(GlusterPeer::state).toList());
    assertEquals(
        List.of(GlusterPeer.Connection.DISCONNECTED, GlusterPeer.Connection.CONNECTED),
        pool().peers().values().stream().map(GlusterPeer::connection).toList());
  }

  @Test
  void readsStartedVolumeWithAllBricks() {
    healthy();
    assertEquals(List.of(State.ONLINE, State.ONLINE, State.ONLINE), states());
    assertEquals(GlusterVolume.State.STARTED, volume().state());
    assertEquals("b96abf46-f062-4d7c-a8aa-f6d3dd49c6ee", volume().id().value());
    assertEquals("off", volume().options().get("performance.client-io-threads"));
    assertEquals(3, volume().replicas());
    assertEquals(Fact.known(0), volume().pendingHeals());
  }

  @Test
  void reportsNeverStartedVolumeAsOffline() {
    String created = GlusterSamples.text("volume-info.xml").replace("<status>1", "<status>0");
    healthy().respond("volume info", created);
    assertEquals(GlusterVolume.State.CREATED, volume().state());
    assertEquals(List.of(State.OFFLINE, State.OFFLINE, State.OFFLINE), states());
    assertInstanceOf(Fact.Unknown.class, volume().pendingHeals());
    assertEquals(List.of(), runner.executedMatching("volume status"));
  }

  @Test
  void readsArbiterCount() {
    GlusterVolumeInfo info =
        GlusterVolumeInfo.parseAll(GlusterSamples.element("volume-info-arbiter.xml")).getFirst();
    assertEquals(1, info.arbiters());
    assertEquals(3, info.bricks().size());
    assertEquals("/gluster/ar1/arbiter", info.bricks().get(2).path().value());
  }

  @Test
  void skipsVolumeWithInvalidName() {
    healthy()
        .respond(
            "volume info",
            GlusterSamples.text("volume-info.xml").replace(">dockerdir<", ">Foreign<"));
    assertTrue(gluster.volumes().ifKnown().orElseThrow().isEmpty());
  }

  @Test
  void reportsUnknownWhenDaemonIsDown() {
    runner.respond("gluster", new CommandRunner.Exited(1, GlusterSamples.DAEMON_DOWN, ""));
    assertInstanceOf(Fact.Unknown.class, gluster.pool());
    assertVolumesUnknown("Connection failed");
  }

  @Test
  void reportsUnknownWhenGlusterIsNotInstalled() {
    runner.respond("gluster", new CommandRunner.NotStarted("no such program"));
    assertInstanceOf(Fact.Unknown.class, gluster.pool());
    assertVolumesUnknown("no such program");
  }

  @Test
  void isolatedNodeReportsLocalBrickOfflineAndOthersUnknown() {
    runner
        .respondWithSample("pool list", "pool-list-alone.xml")
        .respondWithSample("volume info", "volume-info-three.xml")
        .respondWithSample("volume status", "volume-status-alone.xml");
    assertTrue(
        pool().peers().values().stream()
            .allMatch(p -> p.connection() == GlusterPeer.Connection.DISCONNECTED));
    assertEquals(List.of(State.UNKNOWN, State.OFFLINE, State.UNKNOWN), states());
  }

  @Test
  void reportsBrickOfUnreachableNodeAsUnknown() {
    runner
        .respondWithSample("volume info", "volume-info-three.xml")
        .respondWithSample("volume status", "volume-status-third-off.xml");
    assertEquals(List.of(State.ONLINE, State.ONLINE, State.UNKNOWN), states());
  }

  @Test
  void reportsUnknownWhenStatusFails() {
    healthy().respond("volume status", new CommandRunner.Aborted("timed out after 10 s"));
    assertVolumesUnknown("timed out after");
    runner.respondWithSample("volume status", "busy.xml");
    assertVolumesUnknown("Another transaction is in progress");
    runner.respond("volume status", VOLUME_OMITTED);
    assertVolumesUnknown("Another transaction is in progress for dockerdir");
    runner.respond("volume status", new CommandRunner.Exited(1, "Error : Request timed out\n", ""));
    assertVolumesUnknown("Request timed out");
  }

  @Test
  void doesNotTreatInvalidOutputAsAbsence() {
    for (String invalid :
        List.of(
            "",
            "<cliOutput>",
            "<cliOutput/>",
            "<cliOutput><opRet>0</opRet></cliOutput>",
            GlusterSamples.text("done.xml"),
            GlusterSamples.text("volume-info.xml")
                .replace("<replicaCount>3", "<replicaCount>N/A"))) {
      healthy().respond("volume info", invalid);
      assertInstanceOf(Fact.Unknown.class, gluster.volumes(), invalid);
    }
    runner.respondWithSample("pool list", "done.xml");
    assertInstanceOf(Fact.Unknown.class, gluster.pool());
  }

  @Test
  void doesNotTreatErrorAsAbsence() {
    healthy().respondWithSample("volume info", "volume-info-empty.xml");
    assertVolumesUnknown("Volume does not exist");
  }

  private void assertRetriesAfter(CommandRunner.Result firstOutcome) {
    healthy();
    CommandRunner flakyRunner =
        (timeout, args, _) -> {
          boolean isFirst =
              args.contains("status") && runner.executedMatching("volume status").isEmpty();
          CommandRunner.Result outcome = runner.run(timeout, args);
          return isFirst ? firstOutcome : outcome;
        };
    GlusterCliAdapter adapter =
        new GlusterCliAdapter(new NodeName("pi1"), flakyRunner, Duration.ZERO);
    assertTrue(adapter.volumes().ifKnown().isPresent());
    assertEquals(2, runner.executedMatching("volume status").size());
  }

  @Test
  void retriesStatusAfterLockConflict() {
    assertRetriesAfter(LOCK_CONFLICT);
  }

  @Test
  void retriesStatusWhenStartedVolumeIsOmitted() {
    assertRetriesAfter(new CommandRunner.Exited(0, VOLUME_OMITTED, ""));
  }

  @Test
  void skipsPoolQueryWhenAllVolumesAreStarted() {
    healthy();
    gluster.volumes();
    assertEquals(0, runner.executedMatching("pool list").size());
  }

  @Test
  void reportsWhichTranslatorTheLocalSelfHealDaemonHasLoaded() {
    String fixed = "/xlator/cluster/replicate-heal-fix-\n";
    String stock = "/xlator/cluster/afr.so\n";
    healthy();

    assertEquals(Optional.of(true), healFixWith(new CommandRunner.Exited(0, fixed + fixed, "")));
    assertEquals(Optional.of(false), healFixWith(new CommandRunner.Exited(0, stock, "")));
    assertEquals(Optional.of(false), healFixWith(new CommandRunner.Exited(0, fixed + stock, "")));
    assertEquals(Optional.empty(), healFixWith(new CommandRunner.Exited(1, "", "")));
  }

  private Optional<Boolean> healFixWith(CommandRunner.Result maps) {
    runner.respond("/maps", maps);
    return volume(adapter(runner, Duration.ZERO, () -> false, LONG_TIMEOUT)).healFixLoaded();
  }
}
