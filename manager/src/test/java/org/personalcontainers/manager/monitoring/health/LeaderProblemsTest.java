package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.status.LeaderProblems.ManagerProblem;

/** Tests the status and the findings for managers and steps that make no progress. */
class LeaderProblemsTest {
  private static final NodeName PI1 = HealthInputs.PI1;
  private static final NodeName PI2 = HealthInputs.PI2;
  private static final NodeStep INIT =
      new DaemonStep.InitSwarm(PI1, new IpAddress("192.168.1.11"), Subnet.parse("10.0.0.0/8"));
  private static final NodeStep OTHER = new HostStep.ConfigureGlusterd(PI1);

  private final HealthInputs inputs = HealthInputs.healthy();

  @Test
  void reportsManagerThatIsNotRaftMember() {
    inputs.cluster().setRaftMembers(PI1, HealthInputs.PI3);
    assertManagerProblem(ManagerProblem.Kind.MISSING);
  }

  @Test
  void reportsUnreachableManagerOnReachableNode() {
    inputs.managerUnreachable(PI2);
    assertManagerProblem(ManagerProblem.Kind.UNREACHABLE);
  }

  private void assertManagerProblem(ManagerProblem.Kind kind) {
    inputs.cluster().setUnreachableManager(PI2, "first-reason");
    HealthInput input = inputs.build();
    assertEquals(
        Map.of(PI2, new ManagerProblem(kind, Optional.of("first-reason"))),
        input.problems().managers());
    assertEquals(ClusterStatus.State.BLOCKED, input.status().state());
    assertEquals(List.of("MANAGER_UNREACHABLE node/pi2"), inputs.summary());
    assertTrue(inputs.findings().getFirst().message().contains("first-reason"));

    // Otherwise a client that waits for a stable status would wait forever.
    inputs.cluster().setUnreachableManager(PI2, "second-reason");
    assertEquals(input.status().hash(), inputs.build().status().hash());
  }

  @Test
  void ignoresManagerOnUnreachableNode() {
    inputs.cluster().setRaftMembers(PI1);
    assertEquals(Map.of(), inputs.unreachable(PI2).build().problems().managers());
  }

  @Test
  void stuckStepIsFindingThatRequiresManualAction() {
    inputs.cluster().markStuck(OTHER, new StepResult.Blocked("a; after-semicolon", "X"));
    assertEquals(ClusterStatus.State.MANUAL_ACTION_REQUIRED, inputs.build().status().state());
    assertEquals(List.of(), inputs.build().status().waiting());
    assertEquals(List.of("MANUAL_ACTION_REQUIRED node/pi1"), inputs.summary());
    Finding finding = inputs.findings().getFirst();
    assertTrue(finding.message().contains("after-semicolon"), finding.message());
    assertFalse(finding.remedy().contains("after-semicolon"), finding.remedy());
  }

  @Test
  void nodeShowsRetryReasonInsteadOfDelayedStepAndItsHelper() {
    inputs.cluster().markDelayed(INIT, new StepResult.Retry("still-starting"));
    NodeStatus status = inputs.build().cluster().status(PI1).orElseThrow();
    List<AgentJob> jobs =
        Stream.of(INIT, new DaemonStep.AbandonJoin(PI1), OTHER)
            .map(step -> new AgentJob(step, new Fence(1, 1, 1), Duration.ZERO))
            .toList();
    inputs.cluster().observe(PI1, new Observation.Reachable(status, jobs));

    ClusterStatus.Node node = inputs.build().status().nodes().getFirst();
    assertEquals(List.of(new ClusterStatus.Activity(OTHER.action(), 0)), node.activities());
    assertTrue(node.note().contains("still-starting"), node.note());
    assertEquals(ClusterStatus.State.RECONCILING, inputs.build().status().state());
    assertTrue(
        inputs.summary().contains("RECONCILIATION_BLOCKED node/pi1"), inputs.summary()::toString);
  }
}
