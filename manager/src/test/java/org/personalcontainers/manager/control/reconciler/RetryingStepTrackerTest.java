package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;

class RetryingStepTrackerTest {
  private static final NodeName PI3 = new NodeName("pi3");
  private static final NodeStep STEP = new HostStep.ConfigureGlusterd(PI3);
  private static final NodeStep JOIN = join("pi1", 11);
  private static final NodeStep ABANDON = new DaemonStep.AbandonJoin(PI3);
  private static final StepResult.Retry STILL_STARTING = new StepResult.Retry("still starting");
  private static final StepResult.Retry CANNOT_CONNECT =
      new StepResult.Retry("cannot connect to pi1");
  private static final StepResult DONE = new StepResult.Done();

  private final ReconcilePass first =
      ApiFixture.of("nothing-to-do").cluster().lastPass().orElseThrow();
  private final RetryingStepTracker delays = new RetryingStepTracker();
  private long now = 5_000;

  private static NodeStep join(String via, int lastOctet) {
    return new DaemonStep.JoinSwarm(
        PI3,
        new IpAddress("192.168.1.13"),
        new SwarmId("swarm-7f3"),
        SwarmRole.WORKER,
        new NodeName(via),
        new IpAddress("192.168.1." + lastOctet));
  }

  private void pass(PlanningInput input, Step... planned) {
    Plan plan = new Plan(List.of(planned), List.of());
    delays.onPlanned(new ReconcilePass(first.term(), first.state(), input, plan, now));
  }

  private void pass(Step... planned) {
    pass(first.input(), planned);
  }

  /** The step holds its lock, so nothing else is planned on the node. */
  private void passWhileRunning(NodeStep step, int seconds) {
    AgentJob job = new AgentJob(step, new Fence(1, 1, 1), Duration.ofSeconds(seconds));
    passWith(new Observation.Reachable(first.input().status(PI3).orElseThrow(), List.of(job)));
  }

  private void passWith(Observation pi3) {
    PlanningInput before = first.input();
    TreeMap<NodeName, Observation> observed = new TreeMap<>(before.observations());
    observed.put(PI3, pi3);
    pass(new PlanningInput(before.spec(), observed, before.ledger()));
  }

  @Test
  void reportsStepAfterOneMinuteWithLastReason() {
    pass(STEP);
    delays.onResult(STEP, STILL_STARTING);
    now += 59_999;
    pass(STEP);
    delays.onResult(STEP, CANNOT_CONNECT);
    assertEquals(Map.of(), delays.all());
    now += 1;
    pass(STEP);
    assertEquals(Map.of(STEP, CANNOT_CONNECT), delays.all());
  }

  @Test
  void reportsStepThatIsAlwaysStale() {
    pass(STEP);
    delays.onResult(STEP, new StepResult.Stale("not mounted"));
    now += 60_000;
    pass(STEP);
    assertEquals(Map.of(STEP, new StepResult.Retry("not mounted")), delays.all());
  }

  @Test
  void successResetsDelay() {
    pass(STEP);
    delays.onResult(STEP, STILL_STARTING);
    now += 30_000;
    pass(STEP);
    delays.onResult(STEP, DONE);
    delays.onResult(STEP, STILL_STARTING);
    now += 30_000;
    pass(STEP);
    assertEquals(Map.of(), delays.all());
  }

  @Test
  void leavingPlanResetsDelay() {
    pass(STEP);
    delays.onResult(STEP, STILL_STARTING);
    now += 30_000;
    pass();
    pass(STEP);
    delays.onResult(STEP, STILL_STARTING);
    now += 30_000;
    pass(STEP);
    assertEquals(Map.of(), delays.all());
  }

  /** This happens if a firewall blocks port 2377 between two nodes. */
  @Test
  void abandonedJoinsCountAsOneDelay() {
    for (int attempt = 0; attempt < 4; attempt++) {
      pass(JOIN);
      now += 10_000;
      passWhileRunning(JOIN, 5);
      now += 10_000;
      delays.onResult(JOIN, CANNOT_CONNECT);
      pass(ABANDON);
      delays.onResult(ABANDON, DONE);
    }
    assertEquals(Map.of(JOIN, CANNOT_CONNECT), delays.all());
    pass();
    assertEquals(Map.of(), delays.all());
  }

  /** This happens if the first manager is drained and another one is used. */
  @Test
  void joinsThroughDifferentManagersCountAsOneDelay() {
    NodeStep other = join("pi2", 12);
    pass(JOIN);
    delays.onResult(JOIN, CANNOT_CONNECT);
    now += 60_000;
    pass(other);
    assertEquals(Map.of(other, CANNOT_CONNECT), delays.all());
    delays.onResult(other, STILL_STARTING);
    assertEquals(Map.of(other, STILL_STARTING), delays.all());
    delays.onResult(other, DONE);
    assertEquals(Map.of(), delays.all());
  }

  /** The agent returns a retry result every 25 seconds, which is the call timeout. */
  @Test
  void longRunningJobIsNotDelayed() {
    pass(STEP);
    for (int seconds = 25; seconds < 300; seconds += 25) {
      now += 25_000;
      delays.onResult(STEP, new StepResult.Retry("still running after 25 s"));
      passWhileRunning(STEP, seconds);
      assertEquals(Map.of(), delays.all());
    }
    delays.onResult(STEP, CANNOT_CONNECT);
    now += 59_999;
    pass(STEP);
    assertEquals(Map.of(), delays.all());
    now += 1;
    pass(STEP);
    assertEquals(Map.of(STEP, CANNOT_CONNECT), delays.all());
  }

  @Test
  void suspendsDelayWhileNodeIsUnreachable() {
    pass(STEP);
    delays.onResult(STEP, CANNOT_CONNECT);
    now += 60_000;
    pass(STEP);
    now += 5_000;
    passWith(new Observation.Unreachable("timed out", Duration.ofSeconds(5)));
    assertEquals(Map.of(), delays.all());
    now += 100;
    pass(STEP);
    assertEquals(Map.of(STEP, CANNOT_CONNECT), delays.all());
  }
}
