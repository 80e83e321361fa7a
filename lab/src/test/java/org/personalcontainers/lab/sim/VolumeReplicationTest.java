package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.check.PlanInvariant;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.lab.sim.CrashInjector.ReachedPoint;
import org.personalcontainers.lab.sim.CrashInjector.Victim;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.planner.Planner;

/** Grows a cluster from one node to three, and replicates its local volume from pi2. */
final class VolumeReplicationTest {
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final NodeName SOURCE = SpecGenerator.name(2);
  private static final long START = 90_000;

  private final List<ScheduledEvent> events = new ArrayList<>();
  private final Map<Step, PlanningInput> steps = new LinkedHashMap<>();
  private Ledger ledger = Ledger.empty(new ClusterId("none"));

  VolumeReplicationTest() {
    at(30_000, new ScenarioEvent.Edited(new SpecEdit.NodeAdded(SpecGenerator.plain(2))));
    at(31_000, new ScenarioEvent.Edited(new SpecEdit.NodeAdded(SpecGenerator.plain(3))));
    at(START, new ScenarioEvent.Replicated(DOCKER, SOURCE));
  }

  @Test
  void usesChosenDirectoryAsFirstBrickAndKeepsTheOthers() {
    Simulation.Result result = assertReplicates(RunHistory.Tracing.OFF);

    assertEquals(0, result.interventions().approvals());
    List<BrickLocation> bricks =
        assertInstanceOf(VolumeRecord.Created.class, ledger.volumes().get(DOCKER)).bricks();
    assertEquals(SOURCE, bricks.getFirst().node());
    assertEquals(
        List.of(true, false, false), bricks.stream().map(brick -> brick.number() == 1).toList());
    assertEquals(
        List.of(
            "UnmountDirectory pi1",
            "UnmountDirectory pi3",
            "SwitchMount pi2",
            "SwitchMount pi1",
            "SwitchMount pi3"),
        mountSteps().map(step -> step.getClass().getSimpleName() + " " + step.node()).toList());
  }

  @Test
  void continuesAfterPowerCutInEachStep() {
    List<ReachedPoint> points =
        assertReplicates(RunHistory.Tracing.ON).points().stream()
            .filter(point ->
                point
                    .description()
                    .matches(
                        "pi2: (claim of .*brick.1|volume docker|start of docker|unmount of .*)"))
            .toList();
    assertEquals(4, points.size(), points::toString);

    for (ReachedPoint point : points) {
      at(0, new ScenarioEvent.Killed(point.point(), Victim.NODE));
      assertReplicates(RunHistory.Tracing.OFF);
      events.removeLast();
    }
  }

  @Test
  void continuesAfterPowerCutOnAllNodes() {
    for (long delay : List.of(6_000L, 24_000L)) {
      at(START + delay, new ScenarioEvent.PowerCutAll(10_000));
      assertReplicates(RunHistory.Tracing.OFF);
      events.removeLast();
    }
  }

  @Test
  void validatorRejectsMountChangesWithoutOperation() {
    assertReplicates(RunHistory.Tracing.OFF);

    for (NodeStep step : mountSteps().toList()) {
      PlanningInput input = Objects.requireNonNull(steps.get(step));
      PlanningInput unapproved =
          new PlanningInput(
              input.spec(), input.observations(), input.ledger().with(Operations.NONE));
      assertEquals(
          List.of(PlanInvariant.NOT_IN_LEDGER),
          PlanValidator.validate(unapproved, new Plan(List.of(step), List.of())).stream()
              .map(PlanViolation::invariant)
              .toList());
    }
  }

  @Test
  void waitsIfDriverIsRolledBackAfterConversion() {
    assertReplicates(RunHistory.Tracing.OFF);
    PlanningInput input =
        steps.entrySet().stream()
            .filter(entry -> entry.getKey() instanceof BrickStep.AddBricks)
            .findFirst()
            .orElseThrow()
            .getValue();
    ClusterSpec local =
        input.spec().toBuilder()
            .storage(
                SpecUpdater.parseSpec("cluster: home\nnodes: {pi1: {address: 192.168.1.11}}\n")
                    .storage())
            .build();

    Plan plan = new Planner().plan(new PlanningInput(local, input.observations(), input.ledger()));

    assertTrue(
        plan.waiting().stream()
            .anyMatch(item ->
                item.subject().kind() == PlanSubject.Kind.VOLUME
                    && item.reason() instanceof DeferredChange.Reason.NeedsOperator),
        plan::toString);
    assertTrue(
        plan.steps().stream()
            .noneMatch(
                step -> step instanceof WriteLedger || step instanceof BrickStep.RemoveBricks),
        plan::toString);
  }

  private Stream<NodeStep> mountSteps() {
    return steps.keySet().stream()
        .filter(step ->
            step instanceof MountStep.SwitchMount || step instanceof MountStep.UnmountDirectory)
        .map(NodeStep.class::cast);
  }

  private void at(long time, ScenarioEvent event) {
    events.add(new ScheduledEvent(time, Scenario.Trigger.IMMEDIATE, event));
  }

  private Simulation.Result assertReplicates(RunHistory.Tracing tracing) {
    ClusterSpec spec =
        SpecUpdater.parseSpec("cluster: home\nnodes: {pi1: {address: 192.168.1.11}}\n");
    Planner planner = new Planner();
    Simulation.Result result =
        Simulation.run(
            1,
            new Scenario(spec, events, START + 60_000),
            input -> {
              Plan plan = planner.plan(input);
              ledger = input.ledger();
              plan.steps().forEach(step -> steps.putIfAbsent(step, input));
              return plan;
            },
            tracing);
    assertEquals(new Outcome.Converged(), result.outcome(), events.getLast()::toString);
    assertEquals(
        List.of(Operation.State.SUCCEEDED),
        ledger.operations().all().stream().map(Operation::state).toList(),
        () -> events.getLast() + " " + ledger.operations());
    return result;
  }
}
