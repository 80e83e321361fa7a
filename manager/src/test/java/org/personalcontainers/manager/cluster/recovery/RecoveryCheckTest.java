package org.personalcontainers.manager.cluster.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.cluster.RecoveryDiagnosis;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.health.StateVersion;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.cluster.recovery.ClusterRecovery.RecoveryLosses;
import org.personalcontainers.manager.control.agents.NodeSurvey;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.state.LocalStore;
import org.personalcontainers.manager.store.DocumentSet;

class RecoveryCheckTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final StateVersion VERSION = new StateVersion(1, 4, 90);
  private static final Observation UNOBSERVED =
      new Observation.Unreachable("timeout", Duration.ZERO);
  private static final NodeSurvey DOWN =
      new NodeSurvey(false, false, Optional.empty(), Optional.empty(), UNOBSERVED);

  private static NodeSurvey running(Optional<ManagerHealth> manager) {
    NodeHealth health =
        new NodeHealth(
            Instant.EPOCH, "1", Optional.empty(), Fact.unknown("test"), Optional.empty(), manager);
    return new NodeSurvey(true, false, Optional.empty(), Optional.of(health), UNOBSERVED);
  }

  private static NodeSurvey damaged(StateVersion version) {
    return running(
        Optional.of(new ManagerHealth("1", Optional.of(PI2), true, Optional.of(version))));
  }

  private static RecoveryCheck check(boolean logLost, NodeSurvey pi2, NodeSurvey pi3) {
    return new RecoveryCheck(
        PI1,
        VERSION,
        false,
        false,
        logLost,
        logLost,
        new TreeSet<>(List.of(PI1, PI2, PI3)),
        Set.of(),
        new TreeMap<>(Map.of(PI2, pi2, PI3, pi3)));
  }

  private static void assertRefused(String reason, RecoveryCheck check) {
    String message = assertThrows(ApiException.class, check::situation).error().message();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void removesNodesOnlyIfMostManagersAreUnreachable() {
    assertEquals(RecoveryDiagnosis.Situation.QUORUM_LOST, check(false, DOWN, DOWN).situation());
    assertEquals(RecoveryDiagnosis.Situation.QUORUM_LOST, check(true, DOWN, DOWN).situation());
    assertEquals(
        RecoveryDiagnosis.Situation.RAFT_LOGS_LOST,
        check(true, damaged(VERSION), DOWN).situation());
  }

  @Test
  void refusesIfStoppedManagerCouldRestoreQuorum() {
    assertRefused("enough to elect a leader", check(false, running(Optional.empty()), DOWN));
  }

  @Test
  void refusesIfAnotherManagerHasLeaderAndIntactLog() {
    NodeSurvey healthy =
        running(Optional.of(new ManagerHealth("1", Optional.of(PI3), false, Optional.empty())));
    assertRefused("pi2 has a leader", check(true, healthy, DOWN));
  }

  @Test
  void namesManagerWithNewestData() {
    assertRefused(
        "pi3 has a newer copy",
        check(true, damaged(new StateVersion(1, 4, 91)), damaged(new StateVersion(1, 5, 80))));
  }

  @Test
  void reportsThatBlockVolumeOfLostNodeMoves() {
    ClusterState state = ApiFixture.of("nothing-to-do").cluster().state().orElseThrow();
    var assigned =
        new LedgerEntry.BlockAssigned(
            new BlockVolumeName("shop_data"), new StackName("shop"), PI2, 1);
    var written = (LedgerWriter.Outcome.Written) LedgerWriter.write(state.ledger(), assigned);
    var copy = new LocalStore.Copy(VERSION, Optional.empty(), DocumentSet.EMPTY, List.of());
    var losses =
        new RecoveryLosses(
            copy,
            state.with(written.ledger()),
            check(false, DOWN, DOWN),
            new TreeSet<>(List.of(PI2, PI3)));

    assertWording(String.join("\n", losses.warnings(RecoveryDiagnosis.Situation.QUORUM_LOST)));
  }

  @Test
  void refusesOnRemovedNode() {
    NodeSurvey rejecting =
        new NodeSurvey(true, true, Optional.empty(), Optional.empty(), UNOBSERVED);
    assertRefused("pi2 rejects its manager", check(false, rejecting, DOWN));
  }
}
