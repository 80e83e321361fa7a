package org.personalcontainers.manager.control.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.check.PlanInvariant;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.events.EventLog;

class ReconcileRecorderTest {
  private static final Fence FENCE = new Fence(1, 1, 1);
  private static final NodeStep STEP = new HostStep.ConfigureGlusterd(new NodeName("pi1"));
  private static final String DESCRIPTION = "enable glusterd with automatic restart";
  private static final StackName BLOG = new StackName("blog");

  private final EventLog eventLog = new EventLog(ApiFixture.PI1, InstantSource.system());
  private final ReconcileRecorder recorder = new ReconcileRecorder(eventLog);

  @Test
  void recordsStepDispatchedThreeTimesOnce() throws Exception {
    for (int dispatch = 0; dispatch < 3; dispatch++) {
      recorder.onDispatched(FENCE, STEP);
    }
    for (int dispatch = 0; dispatch < 3; dispatch++) {
      recorder.onStepResult(STEP, new StepResult.Done());
    }
    assertEquals(List.of(DESCRIPTION), events());
  }

  @Test
  void recordsStepAgainWhenRepeatedLater() throws Exception {
    for (int attempt = 0; attempt < 2; attempt++) {
      recorder.onDispatched(FENCE, STEP);
      recorder.onStepResult(STEP, new StepResult.Done());
      recorder.onPlanned(pass(List.of()));
    }
    assertEquals(List.of(DESCRIPTION, DESCRIPTION), events());
  }

  @Test
  void recordsFailureAgainWhenItRecursLater() {
    StepResult retry = new StepResult.Retry("daemon is busy");
    recorder.onStepResult(STEP, retry);
    recorder.onPlanned(pass(List.of(STEP)));
    recorder.onStepResult(STEP, retry);
    assertEquals(1, events().size());
    recorder.onPlanned(pass(List.of()));
    recorder.onStepResult(STEP, retry);
    recorder.onStepResult(STEP, new StepResult.Done());
    recorder.onStepResult(STEP, retry);
    String retrying = "retrying: " + DESCRIPTION + ": daemon is busy";
    assertEquals(List.of(retrying, retrying, DESCRIPTION, retrying), events());
  }

  @Test
  void bootstrapRecordsNoWarning() {
    recorder.onLeadershipStarted(1);
    recorder.onLeadershipEnded("no state", true);
    recorder.onLeadershipStarted(1);
    recorder.onDispatched(FENCE, STEP);
    assertEquals(List.of("became leader in term 1"), events());
  }

  @Test
  void recordsStepPlannedInEveryPassOnce() throws Exception {
    for (int attempt = 0; attempt < 3; attempt++) {
      recorder.onPlanned(pass(List.of(STEP)));
      recorder.onDispatched(FENCE, STEP);
      recorder.onStepResult(STEP, new StepResult.Done());
    }
    assertEquals(List.of(DESCRIPTION), events());
  }

  private static ReconcilePass pass(List<Step> steps) {
    return pass(steps, 0);
  }

  private static ReconcilePass pass(List<Step> steps, long at) {
    ReconcilePass template = ApiFixture.of("nothing-to-do").cluster().lastPass().orElseThrow();
    return new ReconcilePass(
        template.term(), template.state(), template.input(), new Plan(steps, List.of()), at);
  }

  @Test
  void recordsDifferentResultsOfSameStep() throws Exception {
    recorder.onDispatched(FENCE, STEP);
    recorder.onDispatched(FENCE, STEP);
    recorder.onStepResult(STEP, new StepResult.Retry("daemon is busy"));
    recorder.onStepResult(STEP, new StepResult.Done());
    assertEquals(List.of("retrying: " + DESCRIPTION + ": daemon is busy", DESCRIPTION), events());
  }

  @Test
  void tracksStuckStepUntilItSucceeds() {
    StepResult.Blocked stuck = new StepResult.Blocked("no network", "fix it");
    recorder.onPlanned(pass(List.of(STEP)));
    recorder.onStepResult(STEP, stuck);
    assertEquals(Map.of(STEP, stuck), recorder.stuck());
    recorder.onStepResult(STEP, new StepResult.Done());
    assertEquals(Map.of(), recorder.stuck());
  }

  private static NodeStep deploy(String digit) {
    ContentHash content = new ContentHash(digit.repeat(64));
    return new SwarmStep.DeployStack(ApiFixture.PI1, new SwarmId("s1"), BLOG, content);
  }

  /** This happens if the agent process was paused briefly. */
  @Test
  void keepsDeployErrorAfterOneRetry() {
    StepResult retry = new StepResult.Retry("agent was paused");
    recorder.onStepResult(deploy("5"), retry);
    assertEquals(Optional.of("agent was paused"), recorder.deployError(BLOG));
    recorder.onStepResult(deploy("5"), new StepResult.Blocked("no such network", "create it"));
    recorder.onStepResult(deploy("5"), retry);
    assertEquals(Optional.of("no such network; create it"), recorder.deployError(BLOG));
    recorder.onStepResult(deploy("6"), retry);
    assertEquals(Optional.of("agent was paused"), recorder.deployError(BLOG));
    recorder.onStepResult(deploy("6"), new StepResult.Done());
    assertEquals(Optional.empty(), recorder.deployError(BLOG));
  }

  @Test
  void clearsDelaysWhenLeadershipEnds() {
    StepResult.Retry retry = new StepResult.Retry("daemon is busy");
    recorder.onPlanned(pass(List.of(STEP)));
    recorder.onStepResult(STEP, retry);
    recorder.onPlanned(pass(List.of(STEP), 60_000));
    assertEquals(Map.of(STEP, retry), recorder.delayed());
    recorder.onLeadershipEnded("leadership lost", false);
    assertEquals(Map.of(), recorder.delayed());
  }

  @Test
  void recordsSameFailureOnce() throws Exception {
    for (String problem : List.of("no network", "no network", "no image")) {
      recorder.onPlanned(pass(List.of(STEP)));
      recorder.onDispatched(FENCE, STEP);
      recorder.onStepResult(STEP, new StepResult.Blocked(problem, "fix it"));
    }
    String prefix = "failed: " + DESCRIPTION + ": ";
    assertEquals(List.of(prefix + "no network; fix it", prefix + "no image; fix it"), events());
  }

  @Test
  void recordsUnsupportedStepOnce() throws Exception {
    for (int attempt = 0; attempt < 3; attempt++) {
      recorder.onPlanned(pass(List.of(STEP)));
      recorder.onDispatched(FENCE, STEP);
      recorder.onStepResult(STEP, new StepResult.Unsupported("future-step"));
    }
    assertEquals(
        List.of("unsupported: " + DESCRIPTION + "; upgrade personal-containers-agent on that node"),
        events());
  }

  @Test
  void recordsSameViolationOncePerTerm() throws Exception {
    PlanViolation unreachableNode =
        new PlanViolation(PlanInvariant.UNREACHABLE_NODE, Optional.of(STEP), "pi1 is off");
    PlanViolation evenManagers =
        new PlanViolation(PlanInvariant.EVEN_MANAGERS, Optional.empty(), "2 are left");
    for (PlanViolation violation :
        List.of(unreachableNode, unreachableNode, evenManagers, evenManagers)) {
      recorder.onInvalidPlan(pass(List.of(STEP)), List.of(violation));
    }
    assertEquals(2, invalidPlanEvents());
    recorder.onLeadershipStarted(2);
    recorder.onInvalidPlan(pass(List.of(STEP)), List.of(evenManagers));
    assertEquals(3, invalidPlanEvents());
  }

  /** This happens if each disk write takes three seconds. */
  @Test
  void repeatedLeaderRestartsDoNotFloodEventLog() throws Exception {
    eventLog.recordLocal(EventType.DISK_ROLLBACK, "something else");
    for (int attempt = 0; attempt < 600; attempt++) {
      recorder.onLeadershipStarted(7);
      recorder.onLeadershipEnded(attempt % 2 == 0 ? "too slow" : "far too slow", false);
    }
    String started = "became leader in term 7";
    String stopped = "stopped reconciling: ";
    assertEquals(
        List.of("something else", started, stopped + "too slow", stopped + "far too slow"),
        events());
    recorder.onLeadershipStarted(7);
    recorder.onDispatched(FENCE, STEP);
    recorder.onLeadershipEnded("too slow", false);
    assertEquals(List.of(started, stopped + "too slow"), events().subList(4, 6));
  }

  private long invalidPlanEvents() {
    return eventLog.list(0, event -> event.type() == EventType.INVALID_PLAN).all().size();
  }

  private List<String> events() {
    return eventLog.list().all().stream().map(ClusterEvent::message).toList();
  }
}
