package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI2;
import static org.personalcontainers.manager.monitoring.health.HealthInputs.PI3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.manager.control.preview.HealFixtures;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

class ReconciliationHealthCheckTest {
  @Test
  void reportsUnresponsiveGlusterd() {
    Finding finding = HealthInputs.of("glusterd-unresponsive").findings().getFirst();
    assertEquals(FindingCode.RECONCILIATION_BLOCKED, finding.code());
    assertWording(finding.message());
  }

  @Test
  void reportsApprovalWithItsCommand() {
    assertTrue(
        HealthInputs.of("peers-reject-each-other").findings().stream()
            .filter(finding -> finding.code() == FindingCode.APPROVAL_REQUIRED)
            .anyMatch(finding -> finding.remedy().matches(".*pcctl cluster approve \\w+.*")));
  }

  @Test
  void splitsManualActionIntoMessageAndRemedy() {
    Finding finding = HealthInputs.of("stack-in-spec-not-deployed").findings().getLast();
    assertEquals("stack/core", finding.subject().toString());
    assertWording(finding.message());
    assertWording(finding.remedy());
  }

  @Test
  void reportsUnmanagedResourceAsAdvice() {
    HealthInputs inputs = HealthInputs.of("unmanaged-stack");
    assertEquals(List.of("CONFIGURATION_NOTICE stack/blog"), inputs.summary());
    assertEquals(HealthState.HEALTHY, HealthState.of(inputs.findings()));
  }

  @Test
  void reportsPendingHealsAsAdvice() {
    assertEquals(List.of("HEAL_PENDING volume/docker"), HealthInputs.of("files-to-heal").summary());
  }

  /** Counting thousands of files takes minutes. Any brick may be missing files meanwhile. */
  @Test
  void reportsUnknownHealCountAsAdvice() {
    Fact<Integer> unknown = Fact.unknown("files pending heal are still being counted");
    HealthInputs inputs =
        HealthInputs.healthy()
            .statuses(status ->
                status.withVolumes(
                    status.volumes().map(all -> HealFixtures.withPendingHeals(unknown, all))));
    assertEquals(List.of("HEAL_PENDING volume/docker"), inputs.summary());
    assertEquals(HealthState.HEALTHY, HealthState.of(inputs.findings()));
  }

  @Test
  void reportsUnresponsiveDockerOnce() {
    assertEquals(List.of("NODE_NOT_READY node/pi2"), stopDocker(HealthInputs.healthy()).summary());
  }

  @Test
  void reportsSwarmWithoutLeaderDespiteDeadNode() {
    HealthInputs inputs =
        stopDocker(HealthInputs.healthy().unreachable(PI3))
            .statuses(status -> status.withCluster(Fact.unknown("the swarm has no leader")));
    assertEquals(
        List.of("NODE_UNREACHABLE node/pi3", "SWARM_UNAVAILABLE cluster"), inputs.summary());
  }

  private static HealthInputs stopDocker(HealthInputs inputs) {
    String reason = "cannot connect to Docker";
    return inputs.status(
        PI2,
        status ->
            status
                .withSwarm(Fact.unknown(reason))
                .withCluster(Fact.unknown(reason))
                .withNetworks(Fact.unknown(reason)));
  }

  /** The golden plans cover most reasons for which the planner waits. */
  @Test
  void isNeverHealthyWhileReconciliationIsStopped() throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("src/test/resources/plans"))) {
      for (Path folder : folders.toList()) {
        HealthInput input = HealthInputs.of(folder.getFileName().toString()).build();
        ClusterStatus.State state = input.status().state();
        List<Finding> findings = HealthChecks.evaluate(input);
        assertTrue(
            findings.stream().noneMatch(found -> found.code() == FindingCode.HEALTH_UNKNOWN),
            () -> folder + ": " + findings);
        if (state != ClusterStatus.State.CONVERGED && state != ClusterStatus.State.RECONCILING) {
          assertNotEquals(HealthState.HEALTHY, HealthState.of(findings), folder::toString);
        }
      }
    }
  }

  @Test
  void reportsPartThatAgentCannotMeasure() {
    HealthInputs inputs = HealthInputs.healthy();
    NodeHealth old = inputs.health(PI2);
    inputs.report(
        PI2,
        new NodeHealth(
            old.time(),
            old.version(),
            old.machine(),
            old.network(),
            Optional.of(Fact.unknown("a brick disk does not respond")),
            Optional.empty()));
    inputs.report(
        PI3,
        new NodeHealth(
            old.time(),
            old.version(),
            Optional.of(Fact.unknown("it hangs")),
            old.network(),
            old.storage(),
            Optional.empty()));

    assertEquals(List.of("HEALTH_UNKNOWN node/pi2", "HEALTH_UNKNOWN node/pi3"), inputs.summary());
    assertWording(inputs.findings().getFirst().message());
  }
}
