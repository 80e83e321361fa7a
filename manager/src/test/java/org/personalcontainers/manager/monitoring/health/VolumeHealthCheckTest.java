package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI1;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI3;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.storage.VolumeList.BrickState;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.health.StorageHealth.BrickHealth;
import org.personalcontainers.core.health.StorageHealth.HealBacklog;
import org.personalcontainers.core.health.StorageHealth.SplitBrain;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.VolumeState;
import org.personalcontainers.manager.monitoring.status.VolumeListBuilder;

class VolumeHealthCheckTest {
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final HostPath BRICK = new HostPath("/gluster/volumes/docker/brick.1");

  private static StorageHealth brick(
      boolean metadataMissing,
      Optional<List<String>> entries,
      HealBacklog backlog,
      SplitBrain splitBrain,
      String... databases) {
    return new StorageHealth(
        List.of(
            new BrickHealth(
                DOCKER, BRICK, metadataMissing, entries, backlog, splitBrain, List.of(databases))));
  }

  private static StorageHealth backlog(int files, int seconds) {
    return brick(false, Optional.empty(), new HealBacklog(files, seconds), SplitBrain.NONE);
  }

  private static StorageHealth entries(List<String> names, int pending) {
    return brick(false, Optional.of(names), new HealBacklog(pending, 0), SplitBrain.NONE);
  }

  private static HealthInputs listings(List<String> others, List<String> pi3, int pending) {
    return HealthInputs.healthy()
        .storage(PI1, entries(others, pending))
        .storage(PI2, entries(others, pending))
        .storage(PI3, entries(pi3, 0));
  }

  private static Finding only(FindingCode code, HealthInputs inputs) {
    assertEquals(List.of(code + " volume/docker"), inputs.summary());
    return inputs.findings().getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "brick-process-killed, VOLUME_DEGRADED, WARNING",
    "self-heal-daemon-killed, VOLUME_DEGRADED, WARNING",
    "mount-dead, VOLUME_UNAVAILABLE, WARNING",
    "mount-disconnected, VOLUME_UNAVAILABLE, WARNING",
    "two-bricks-lost, VOLUME_UNAVAILABLE, CRITICAL",
    "volume-stopped-with-stale-brick, VOLUME_UNAVAILABLE, CRITICAL",
    "local-driver-after-growth, VOLUME_NOT_REPLICATED, INFO"
  })
  void reportsObservedProblem(String folder, FindingCode code, String severity) {
    Finding finding = HealthInputs.of(folder).findings().getFirst();
    assertEquals(code, finding.code(), finding.message());
    assertEquals(severity, finding.severity().name());
    assertWording(folder + ": " + finding.message());
  }

  @Test
  void volumeIsDegradedWhileABrickIsNotTrusted() {
    HealthInputs inputs = HealthInputs.healthy();
    BrickLocation brick = VolumeState.all(inputs.build()).getFirst().bricks().getLast();
    inputs
        .cluster()
        .change(StateChangeRequest.writing(new LedgerEntry.BricksEmptied(DOCKER, List.of(brick))));

    assertTrue(inputs.summary().contains("VOLUME_DEGRADED volume/docker"));
  }

  @Test
  void volumeIsDegradedUntilItHasTheBricksOfTheSpec() {
    HealthInputs inputs = HealthInputs.healthy();
    BrickLocation brick = VolumeState.all(inputs.build()).getFirst().bricks().getLast();
    inputs
        .cluster()
        .change(StateChangeRequest.writing(new LedgerEntry.BricksRemoved(DOCKER, List.of(brick))));

    assertTrue(inputs.summary().contains("VOLUME_DEGRADED volume/docker"));
  }

  @Test
  void reportsSelfHealDaemonWithoutTheHealFix() {
    HealthInputs inputs = HealthInputs.of("heal-fix-missing");

    assertEquals(List.of("HEAL_FIX_MISSING node/pi2"), inputs.summary());
    Finding finding = inputs.findings().getFirst();
    assertWording(finding.message() + " " + finding.remedy());
  }

  @Test
  void slowMountIsAvailable() {
    assertTrue(
        HealthInputs.of("mount-slow").findings().stream()
            .noneMatch(finding -> finding.code() == FindingCode.VOLUME_UNAVAILABLE));
  }

  @Test
  void ignoresFilesThatAreOnlyBeingWritten() {
    assertEquals(List.of(), HealthInputs.of("files-to-heal").storage(PI1, backlog(0, 0)).summary());
  }

  @Test
  void ignoresIndexEntriesThatGlusterDoesNotCount() {
    assertEquals(List.of(), HealthInputs.healthy().storage(PI1, backlog(1, 900)).summary());
  }

  @Test
  void backlogIsStalledOnlyIfNoBrickMakesProgress() {
    HealthInputs inputs = HealthInputs.of("files-to-heal").storage(PI1, backlog(118, 300));
    only(FindingCode.HEAL_STALLED, inputs);
    assertWording(only(FindingCode.VOLUME_DEGRADED, inputs.storage(PI2, backlog(5, 12))).message());
  }

  @Test
  void unreachableNodeExplainsBacklog() {
    assertTrue(
        HealthInputs.of("files-to-heal")
            .storage(PI1, backlog(118, 300))
            .unreachable(PI3)
            .findings()
            .stream()
            .noneMatch(finding -> finding.subject().kind() == EventSubject.Kind.VOLUME));
  }

  @Test
  void splitBrainHidesBacklogAndMasksControlCharacters() {
    SplitBrain files = new SplitBrain(5, List.of("/a", "/b\u001b[2J", "/c"));
    HealthInputs inputs =
        HealthInputs.of("files-to-heal")
            .storage(PI2, brick(false, Optional.empty(), new HealBacklog(5, 900), files));
    String message = only(FindingCode.VOLUME_SPLIT_BRAIN, inputs).message();
    assertWording(message);
  }

  @Test
  void emptiedBrickHidesBacklogAndIsNotListedAsOnline() {
    HealthInputs inputs =
        HealthInputs.of("files-to-heal")
            .storage(PI1, backlog(4, 900))
            .storage(PI2, brick(true, Optional.empty(), HealBacklog.NONE, SplitBrain.NONE));
    String remedy = only(FindingCode.BRICK_EMPTIED, inputs).remedy();
    assertWording(remedy);
    VolumeList.Volume volume =
        new VolumeListBuilder(inputs.build().cluster(), inputs.findings())
            .all()
            .volumes()
            .getFirst();
    assertEquals(List.of(FindingCode.BRICK_EMPTIED), volume.findings());
    assertEquals(
        List.of(BrickState.ONLINE, BrickState.EMPTIED, BrickState.ONLINE),
        volume.bricks().stream().map(VolumeList.Brick::state).toList());
  }

  @Test
  void reportsBrickThatLacksEntriesUnlessHealIsPending() {
    List<String> all = List.of("config", "media");
    String message = only(FindingCode.BRICK_EMPTIED, listings(all, List.of("config"), 0)).message();
    assertTrue(message.contains("pi3:" + BRICK) && message.contains("/media"), message);
    assertEquals(List.of(), listings(all, List.of("config"), 1).summary());
  }

  @Test
  void olderListingOfUnresponsiveAgentIsNoLoss() {
    HealthInputs inputs = listings(List.of("config", "new"), List.of("config"), 0);
    HealthInput input = inputs.build();
    Instant earlier = input.now().minusSeconds(15);
    input.nodes().put(PI3, new HealthInput.NodeReport(inputs.health(PI3), earlier, input.now()));

    assertEquals(List.of(), HealthChecks.evaluate(input));
  }

  @Test
  void extraEntryOnOneBrickIsNoLoss() {
    List<String> names = IntStream.range(100, 201).mapToObj(Integer::toString).toList();
    assertEquals(List.of(), listings(names.subList(1, 101), names.subList(0, 100), 0).summary());
  }

  @Test
  void reportsDatabaseWithItsPathInTheMount() {
    HealthInputs inputs =
        HealthInputs.healthy()
            .storage(PI2, brick(false, Optional.empty(), HealBacklog.NONE, SplitBrain.NONE, "/pg"));
    assertTrue(
        only(FindingCode.DATABASE_ON_SHARED_VOLUME, inputs).message().contains("/opt/docker/pg"));
  }

  @Test
  void keepsEmptiedBrickUntilItIsCompleteOrReplaced() {
    List<String> all = List.of("config", "media");
    Finding open = only(FindingCode.BRICK_EMPTIED, listings(all, List.of("config"), 0));
    Finding kept = only(FindingCode.BRICK_EMPTIED, listings(all, List.of("config"), 1).open(open));
    only(FindingCode.BRICK_EMPTIED, HealthInputs.healthy().open(kept));
    assertEquals(List.of(), listings(all, all, 0).open(kept).summary());

    Finding ofReplacedBrick =
        new Finding(
            open.code(),
            open.severity(),
            open.subject(),
            open.since(),
            open.message(),
            open.remedy(),
            List.of(EventSubject.brick(HealthInputs.PI3, new HostPath(BRICK + "0"))),
            true);
    assertEquals(List.of(), listings(all, List.of(), 1).open(ofReplacedBrick).summary());
  }
}
