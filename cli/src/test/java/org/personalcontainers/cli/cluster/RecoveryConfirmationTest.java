package org.personalcontainers.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.RecoveryDiagnosis;
import org.personalcontainers.core.health.StorageRecoveryAssessment;
import org.personalcontainers.core.plan.SurvivingBricks.Outcome;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

class RecoveryConfirmationTest {
  private static final RecoveryDiagnosis UNKNOWN = diagnosis(Outcome.UNKNOWN);
  private static final RecoveryDiagnosis CHECKED = diagnosis(Outcome.MINORITY);

  @Test
  void namesUnreachableWorkers() {
    RecoveryText text = new RecoveryText(CHECKED);
    assertEquals(
        "Recover cluster home without pi2, pi3, pi4? This cannot be undone.", text.question());
    assertTrue(
        text.warnings().getFirst().contains("workers do not respond and are also removed: pi4;"));
  }

  @Test
  void waitsUntilBrickIsCheckedOrTimeoutExpires() {
    Iterator<RecoveryDiagnosis> responses = List.of(UNKNOWN, UNKNOWN, CHECKED).iterator();
    assertEquals(
        CHECKED,
        ClusterRecoverCommand.awaitCheck(responses::next, Duration.ofMinutes(1), Duration.ZERO));
    assertEquals(
        UNKNOWN, ClusterRecoverCommand.awaitCheck(() -> UNKNOWN, Duration.ZERO, Duration.ZERO));
  }

  @Test
  void uncheckedVolumeBlocksUnlessAllowed() {
    assertTrue(UNKNOWN.confirmation().blockingVolume().isPresent());
    assertTrue(UNKNOWN.confirmation().withUncheckedVolumesAllowed().blockingVolume().isEmpty());
  }

  @Test
  void confirmationDoesNotCoverAnotherOutcome() {
    assertTrue(CHECKED.confirmation().covers(CHECKED.confirmation()));
    assertTrue(CHECKED.confirmation().covers(UNKNOWN.confirmation()));
    assertFalse(CHECKED.confirmation().covers(diagnosis(Outcome.NO_COPY).confirmation()));
  }

  private static RecoveryDiagnosis diagnosis(Outcome outcome) {
    return new RecoveryDiagnosis(
        new ClusterName("home"),
        RecoveryDiagnosis.Situation.QUORUM_LOST,
        new NodeName("pi1"),
        1,
        1,
        Optional.empty(),
        List.of(node(1), node(2), node(3), node(4)),
        "",
        List.of(
            new StorageRecoveryAssessment(
                new VolumeName("docker"), outcome, List.of(), "", List.of())),
        List.of());
  }

  private static RecoveryDiagnosis.NodeOutcome node(int number) {
    return new RecoveryDiagnosis.NodeOutcome(
        new NodeName("pi" + number),
        new IpAddress("192.168.1.1" + number),
        number <= 3,
        number == 1,
        number > 1);
  }
}
