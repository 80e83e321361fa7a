package org.personalcontainers.cli.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;

/** Tests the progress lines for a node that is reachable while its manager is not. */
final class StatusTablesTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final String MANAGER_PROBLEM =
      "the manager on pi1 is unreachable: its disk is full";

  private static ClusterStatus status(ClusterStatus.State state) {
    Finding finding =
        new Finding(
            FindingCode.MANAGER_UNREACHABLE,
            Severity.WARNING,
            EventSubject.node(PI1),
            Instant.EPOCH,
            MANAGER_PROBLEM,
            "");
    return status(state, List.of(), List.of())
        .withHealth(HealthReport.of(Instant.EPOCH, List.of(finding)), List.of());
  }

  private static ClusterStatus status(
      ClusterStatus.State state,
      List<ClusterStatus.Activity> activities,
      List<PlanResponse.Wait> waiting) {
    ClusterStatus.Node node =
        new ClusterStatus.Node(
            PI1,
            Optional.empty(),
            ClusterStatus.NodeState.READY,
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.of("29.1.3"),
            new TreeMap<>(),
            activities,
            Optional.empty());
    return new ClusterStatus(
        "",
        new ClusterName("home"),
        1,
        HealthReport.of(Instant.EPOCH, List.of()),
        state,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(node),
        List.of(),
        List.of(),
        waiting,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void showsEngineVersionBeforeStatus() {
    assertEquals(
        List.of(
            List.of("NODE", "ADDRESS", "ROLE", "AVAILABILITY", "ENGINE", "STATUS"),
            List.of("pi1", "-", "-", "-", "29.1.3", "Ready")),
        StatusTables.nodesWithEngine(status(ClusterStatus.State.CONVERGED).nodes()).rows());
  }

  @Test
  void listsManagerOnlyWhenItBlocksCluster() {
    ClusterStatus blocked = status(ClusterStatus.State.BLOCKED);
    String problem = blocked.health().findings().getFirst().message();
    assertEquals(List.of("pi1  Ready", problem), text(StatusTables.lines(blocked)).subList(0, 2));
    assertEquals(problem, text(StatusTables.logLines(blocked)).getFirst());
    assertFalse(
        text(StatusTables.lines(status(ClusterStatus.State.RECONCILING))).contains(problem));
  }

  @Test
  void warnsAgainstPoweringOffWhileHealIsPending() {
    Finding heal =
        new Finding(
            FindingCode.HEAL_PENDING,
            Severity.INFO,
            EventSubject.Kind.VOLUME.named("docker"),
            Instant.EPOCH,
            "",
            "");
    ClusterStatus status =
        status(ClusterStatus.State.CONVERGED)
            .withHealth(HealthReport.of(Instant.EPOCH, List.of(heal)), List.of());
    assertTrue(text(StatusTables.lines(status)).getLast().contains("do not power off"));
  }

  /** The last running step can be slow even though nothing is waiting. */
  @Test
  void remainingWorkIncludesRunningSteps() {
    ClusterStatus.Activity job = new ClusterStatus.Activity("install Docker", 70);
    ClusterStatus reconciling = status(ClusterStatus.State.RECONCILING, List.of(job), List.of());
    assertEquals(
        List.of(List.of("NODE", "STEP"), List.of("pi1", "install Docker (1m10s)")),
        StatusTables.remaining(reconciling).getFirst().rows());
  }

  private static List<String> text(List<ProgressDisplay.Line> lines) {
    return lines.stream().map(ProgressDisplay.Line::text).toList();
  }
}
