package org.personalcontainers.gluster.heal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.command.BrickProcesses;
import org.personalcontainers.gluster.command.GlusterCli.XmlElementParser;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.gluster.host.GlusterSamples;
import org.personalcontainers.gluster.host.ScriptedCommandRunner;

/** Tests that a stopped self-heal daemon is distinguished from a starting one. */
class SelfHealDaemonsTest {
  private static final VolumeName DOCKERDIR = new VolumeName("dockerdir");
  private static final Set<PeerId> ALL =
      Set.of(
          new PeerId("035cd3ca-b12b-4976-a85d-ce208f231dfb"),
          new PeerId("2fcf2256-7bb1-446d-93da-1f965a39abb5"),
          new PeerId("0dc682b4-eb30-437c-b927-431fa8193e00"));

  private static final String UP = GlusterSamples.text("volume-status.xml");

  /** Only self-heal daemons have no port in the status output. */
  private static final String DOWN =
      UP.replaceAll("<status>1(</status>\\s+<port>N/A<)", "<status>0$1");

  private long seconds;
  private final SelfHealDaemons daemons =
      new SelfHealDaemons(Duration.ofSeconds(30), () -> Duration.ofSeconds(seconds).toNanos());

  private Set<PeerId> after(int elapsed, String status) {
    return after(
        elapsed, BrickProcesses.of(XmlElementParser.parse(status)).selfHealDaemons(DOCKERDIR));
  }

  private Set<PeerId> after(int elapsed, Map<PeerId, BrickProcesses.ProcessStatus> observed) {
    seconds += elapsed;
    return daemons.findStopped(DOCKERDIR, observed);
  }

  @Test
  void reportsStoppedDaemonUntilItRunsAgain() {
    assertEquals(Set.of(), after(0, UP));
    assertEquals(ALL, after(1, DOWN));
    assertEquals(ALL, after(10, DOWN));
    assertEquals(Set.of(), after(1, UP));
  }

  @Test
  void allowsThirtySecondsForFirstStart() {
    assertEquals(Set.of(), after(0, DOWN));
    assertEquals(Set.of(), after(29, DOWN));
    assertEquals(ALL, after(1, DOWN));
  }

  @Test
  void allowsThirtySecondsAfterStartCommand() {
    after(0, UP);
    daemons.recordStart(DOCKERDIR);
    assertEquals(Set.of(), after(1, DOWN));
    assertEquals(ALL, after(30, DOWN));
  }

  @Test
  void backsOffWhenDaemonKeepsExiting() {
    List<Integer> pauses = new ArrayList<>();
    for (int start = 0; start < 9; start++) {
      daemons.recordStart(DOCKERDIR);
      int pause = 0;
      for (Set<PeerId> stopped = Set.of(); stopped.isEmpty(); pause += 10) {
        after(0, UP);
        stopped = after(10, DOWN);
      }
      pauses.add(pause);
    }
    assertEquals(List.of(30, 60, 120, 240, 480, 960, 1920, 3600, 3600), pauses);
    after(7200, UP);
    daemons.recordStart(DOCKERDIR);
    after(0, DOWN);
    assertEquals(ALL, after(30, DOWN));
  }

  @Test
  void repeatedStartsOfBrickDoNotProlongBackoff() {
    for (int start = 0; start < 4; start++) {
      daemons.recordStart(DOCKERDIR);
      after(1, DOWN);
    }

    assertEquals(ALL, after(30, DOWN));
  }

  @Test
  void allowsThirtySecondsAfterNodeReturns() {
    after(0, UP);
    assertEquals(Set.of(), after(60, Map.of()));
    assertEquals(Set.of(), after(60, DOWN));
    assertEquals(ALL, after(30, DOWN));
  }

  @Test
  void detectsDaemonsThatNeverStartAfterColdBoot() {
    String status = GlusterSamples.text("volume-status-third-off.xml");
    assertEquals(Set.of(), after(0, status));
    assertEquals(
        Set.of(
            new PeerId("3b54b122-7f1d-42f9-b006-2d48d3a46008"),
            new PeerId("9dc88a16-b3a9-45e0-9023-645ea3a5f092")),
        after(30, status));
  }

  @Test
  void volumeReportsStoppedDaemonsUntilRestart() {
    ScriptedCommandRunner runner =
        new ScriptedCommandRunner()
            .respondWithSample("volume info", "volume-info.xml")
            .respond("volume status", UP)
            .respondWithSample("volume heal", "heal-summary.xml")
            .respondWithSample("volume start", "done.xml");
    GlusterCliAdapter gluster =
        new GlusterCliAdapter(new NodeName("pi1"), runner, Duration.ofHours(1));
    assertEquals(List.of(Optional.of(Set.of())), stoppedDaemons(gluster));
    runner.respond("volume status", DOWN);
    assertEquals(List.of(Optional.of(ALL)), stoppedDaemons(gluster));
    assertEquals(new DaemonResult.Done(), gluster.start(DOCKERDIR));
    assertEquals(List.of(Optional.of(Set.of())), stoppedDaemons(gluster));
  }

  private static List<?> stoppedDaemons(GlusterCliAdapter gluster) {
    return gluster.volumes().ifKnown().orElseThrow().values().stream()
        .map(GlusterVolume::selfHealOffline)
        .toList();
  }
}
