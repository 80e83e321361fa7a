package org.personalcontainers.core.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.NodeName;

/** Tests how a destructive step and its approval are planned. */
class PlanBuilderTest {
  private static final NodeName PI2 = new NodeName("pi2");
  private static final Step LEAVE = new DaemonStep.LeaveSwarm(PI2, new SwarmNodeId("other"));
  private static final AgentJob LEAVING =
      new AgentJob(LEAVE, new Fence(1, 1, 1), Duration.ofSeconds(3));
  private static final Ledger LEDGER = Ledger.empty(new ClusterId("test"));
  private static final ApprovalId APPROVAL = ApprovalIds.idFor(LEAVE, LEDGER.revision());

  private static Plan plan(Ledger ledger, List<AgentJob> jobs) {
    TreeMap<NodeName, Observation> observations = new TreeMap<>();
    observations.put(PI2, new Observation.Reachable(status(), jobs));
    PlanBuilder builder = new PlanBuilder(new PlanningInput(spec(), observations, ledger));
    builder.add(PlanSubject.Kind.SWARM.unnamed(), LEAVE);
    return builder.build();
  }

  private static ClusterSpec spec() {
    String yaml = "cluster: home\nnodes:\n  pi2: {address: 192.168.1.12}\n";
    ClusterSpecResult result = ClusterYaml.parse("cluster.yml", yaml);
    return assertInstanceOf(ClusterSpecResult.Valid.class, result, result::toString).spec();
  }

  private static NodeStatus status() {
    return NodeStatus.builder(PI2).build();
  }

  private static Plan waiting(Reason reason) {
    return new Plan(
        List.of(),
        List.of(new DeferredChange(PlanSubject.Kind.SWARM.unnamed(), Optional.of(PI2), reason)));
  }

  @Test
  void destructiveStepWaitsForApproval() {
    assertEquals(waiting(new Reason.NeedsApproval(APPROVAL, LEAVE)), plan(LEDGER, List.of()));
  }

  /** Dispatching the step consumed its approval. */
  @Test
  void runningStepNeedsNoSecondApproval() {
    assertEquals(waiting(new Reason.Busy(LEAVE)), plan(LEDGER, List.of(LEAVING)));
  }

  /**
   * The approval was restored because the agent returned Retry. The next request attaches to the
   * same job.
   */
  @Test
  void replansRunningStepIfApproved() {
    Ledger approved = LEDGER.withApproval(APPROVAL);
    assertEquals(new Plan(List.of(LEAVE), List.of()), plan(approved, List.of(LEAVING)));
  }
}
