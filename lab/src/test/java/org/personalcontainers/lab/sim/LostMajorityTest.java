package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.check.PlanInvariant;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.health.StorageRecoveryAssessment;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.lab.sim.CrashInjector.ReachedPoint;
import org.personalcontainers.lab.sim.CrashInjector.Victim;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Loses most managers, recovers on pi2, and lets the lost nodes return. */
final class LostMajorityTest {
  private static final long FAILURE = 60_000;
  private static final long RECOVERY = 120_000;
  private static final long RETURN = 240_000;
  private static final long ADMISSION = 300_000;
  private static final long END = 330_000;
  private static final SortedSet<NodeName> LOST = new TreeSet<>(Set.of(pi(1), pi(3)));

  private final List<ScheduledEvent> events = new ArrayList<>();
  private ClusterSpec spec = spec(3, "storage: {tls: true}\n");
  private Plan lastPlan = new Plan(List.of(), List.of());
  private final Set<Step> steps = new HashSet<>();
  private final List<PlanningInput> recoveryInputs = new ArrayList<>();
  private Ledger ledger = Ledger.empty(new ClusterId("none"));

  @Test
  void survivorContinuesAloneWithoutFurtherApproval() {
    lose(LOST);

    assertEquals(new Simulation.Interventions(0, 1), assertConverges().interventions());
    assertEquals(Set.of(pi(2)), ledger.peers().keySet());
    assertTrue(
        steps.stream()
            .anyMatch(step ->
                step instanceof BrickStep.RemoveBricks remove
                    && remove.formerPeers().orElseThrow().keySet().equals(LOST)));
    assertEquals(List.of(pi(2)), brickNodes());
  }

  @Test
  void recoversAfterSurvivorHasRebooted() {
    lose(LOST);
    at(FAILURE, new ScenarioEvent.PowerCut(pi(2), RECOVERY - FAILURE - 5_000));

    assertConverges();
    assertEquals(List.of(pi(2)), brickNodes());
  }

  @Test
  void recoversWhenLostNodesReturnDuringRecovery() {
    at(FAILURE, new ScenarioEvent.MajorityLost(LOST, RECOVERY - FAILURE));
    at(RECOVERY, new ScenarioEvent.Recovered(pi(2), LOST));

    assertConverges();
    assertEquals(List.of(pi(2)), brickNodes());
  }

  @Test
  void keepsVolumeThatStillHasQuorum() {
    spec = spec(5, "storage: {volumes: {docker: {nodes: [pi2, pi4, pi5]}}}\n");
    lose(LOST);

    assertConverges();
    assertEquals(List.of(pi(2), pi(4), pi(5)), brickNodes());
  }

  @Test
  void neverContinuesWithArbiter() {
    spec = spec(3, "storage: {volumes: {docker: {replicas: 2, arbiter: pi2}}}\n");
    lose(LOST);

    run(RunHistory.Tracing.OFF);

    assertEquals(List.of(pi(1), pi(3), pi(2)), brickNodes());
    assertEquals(SurvivingBricks.Outcome.ARBITER_ONLY, assess(List.of()).outcome());
    assertTrue(steps.stream().noneMatch(BrickStep.RemoveBricks.class::isInstance));
    assertEquals(
        Optional.of(
            "the cluster is recovered; volume docker has no copy left and stays unavailable"),
        ledger.operations().all().getFirst().message());
    assertTrue(
        lastPlan.waiting().stream()
            .anyMatch(item ->
                item.subject().kind() == PlanSubject.Kind.VOLUME
                    && item.reason() instanceof DeferredChange.Reason.NeedsOperator));
  }

  @Test
  void volumeWithOnlyArbiterReturnsWithReadmittedNode() {
    spec = spec(3, "storage: {volumes: {docker: {replicas: 2, arbiter: pi2}}}\n");
    lose(LOST);
    at(ADMISSION, new ScenarioEvent.Edited(new SpecEdit.NodeAdded(node(1))));

    assertConverges();
    assertEquals(List.of(pi(1)), brickNodes());
    assertEquals(1, bricks().getFirst().number());
  }

  @Test
  void warnsThatSurvivingCopyMayBeStale() {
    lose(LOST);
    run(RunHistory.Tracing.OFF);
    Finding degraded =
        new Finding(
            FindingCode.VOLUME_DEGRADED,
            Severity.WARNING,
            EventSubject.Kind.VOLUME.named("docker"),
            Instant.EPOCH,
            "The brick on pi2 is offline.",
            "");

    StorageRecoveryAssessment healed = assess(List.of());

    assertEquals(List.of(pi(2)), healed.sources().stream().map(BrickLocation::node).toList());
    assertTrue(healed.warnings().getFirst().contains("this cannot be detected"));
    PlanningInput input = recoveryInputs.getFirst();
    StorageRecoveryAssessment unknown =
        StorageRecoveryAssessment.of(
                new PlanningInput(input.spec(), new TreeMap<>(), input.ledger()),
                LOST,
                List.of(degraded),
                Map.of())
            .getFirst();
    assertEquals(SurvivingBricks.Outcome.UNKNOWN, unknown.outcome());
    assertTrue(unknown.warnings().toString().contains("VOLUME_DEGRADED was open"));
    assertTrue(
        assess(List.of(degraded))
            .warnings()
            .getFirst()
            .contains("may be stale, because VOLUME_DEGRADED was open"));
  }

  private StorageRecoveryAssessment assess(List<Finding> stored) {
    return StorageRecoveryAssessment.of(recoveryInputs.getFirst(), LOST, stored, Map.of())
        .getFirst();
  }

  @Test
  void readmittedNodeIsResetAfterApprovalAndGetsNewBrick() {
    lose(LOST);
    growWithFormerNode();

    assertTrue(assertConverges().interventions().approvals() > 0);
    assertEquals(Set.of(pi(1), pi(2), pi(4)), Set.copyOf(brickNodes()));
    assertEquals(Set.of(pi(3)), ledger.lostNodes());
    assertTrue(
        bricks().stream().allMatch(brick -> brick.node().equals(pi(2)) || brick.number() > 1));
  }

  @Test
  void growsWithBothReadmittedNodes() {
    lose(LOST);
    at(ADMISSION - 40_000, new ScenarioEvent.Edited(new SpecEdit.NodeAdded(node(1))));
    at(ADMISSION + 20_000, new ScenarioEvent.Edited(new SpecEdit.NodeAdded(node(3))));
    at(ADMISSION + 20_001, new ScenarioEvent.Edited(new SpecEdit.ReplicasSet(3)));

    assertConverges();
    assertEquals(List.of(pi(2), pi(1), pi(3)), brickNodes());
    assertEquals(List.of(1, 2, 3), bricks().stream().map(BrickLocation::number).toList());
    assertEquals(Set.of(), ledger.lostNodes());
  }

  @Test
  void convergesAfterPowerCutInEachForcedStep() {
    lose(LOST);
    at(ADMISSION, new ScenarioEvent.Edited(new SpecEdit.NodeAdded(node(1))));
    List<ReachedPoint> points =
        run(RunHistory.Tracing.ON).points().stream()
            .filter(point ->
                point
                    .description()
                    .matches(
                        ".*(forced new|removal of bricks|detach|left swarm|killed Gluster|reset).*"))
            .toList();
    assertTrue(points.size() >= 6, points::toString);

    for (ReachedPoint point : points) {
      at(0, new ScenarioEvent.Killed(point.point(), Victim.NODE));
      assertEquals(new Outcome.Converged(), run(RunHistory.Tracing.OFF).outcome(), point::toString);
      assertEquals(Set.of(pi(3)), ledger.lostNodes());
      events.removeLast();
    }
  }

  @Test
  void validatorRejectsForcedStepsWithoutRecovery() {
    lose(LOST);
    Set<Class<?>> rejected = new HashSet<>();
    PlanFunction planner =
        input -> {
          Plan plan = new Planner().plan(input);
          PlanningInput unapproved =
              new PlanningInput(
                  input.spec(), input.observations(), input.ledger().with(Operations.NONE));
          for (Step step : plan.steps()) {
            if (PlanValidator.validate(unapproved, new Plan(List.of(step), List.of())).stream()
                .anyMatch(violation -> violation.invariant() == PlanInvariant.UNAPPROVED)) {
              rejected.add(step.getClass());
            }
          }
          return plan;
        };

    Simulation.run(1, new Scenario(spec, events, END), planner, RunHistory.Tracing.OFF);

    assertEquals(Set.of(DaemonStep.ForceNewSwarm.class, BrickStep.RemoveBricks.class), rejected);
  }

  private void lose(SortedSet<NodeName> nodes) {
    at(FAILURE, new ScenarioEvent.MajorityLost(nodes, RETURN - FAILURE));
    at(RECOVERY, new ScenarioEvent.Recovered(pi(2), nodes));
  }

  private void growWithFormerNode() {
    for (int number : List.of(1, 4)) {
      at(
          ADMISSION + number * 1_000L,
          new ScenarioEvent.Edited(new SpecEdit.NodeAdded(node(number))));
    }
    at(ADMISSION + 10_000, new ScenarioEvent.Edited(new SpecEdit.ReplicasSet(3)));
  }

  private void at(long time, ScenarioEvent event) {
    events.add(new ScheduledEvent(time, Scenario.Trigger.IMMEDIATE, event));
  }

  private Result assertConverges() {
    Result result = run(RunHistory.Tracing.ON);
    assertEquals(new Outcome.Converged(), result.outcome());
    assertEquals(Operation.State.SUCCEEDED, ledger.operations().all().getFirst().state());
    return result;
  }

  private Result run(RunHistory.Tracing tracing) {
    Planner planner = new Planner();
    return Simulation.run(
        1,
        new Scenario(spec, events, END),
        input -> {
          ledger = input.ledger();
          lastPlan = planner.plan(input);
          ledger.operations().recovery().ifPresent(_ -> recoveryInputs.add(input));
          steps.addAll(lastPlan.steps());
          return lastPlan;
        },
        tracing);
  }

  private List<BrickLocation> bricks() {
    return assertInstanceOf(
            VolumeRecord.Created.class, ledger.volumes().get(new VolumeName("docker")))
        .bricks();
  }

  private List<NodeName> brickNodes() {
    return bricks().stream().map(BrickLocation::node).toList();
  }

  private static NodeSpec node(int number) {
    return NodeSpec.of(pi(number), new IpAddress("192.168.1.1" + number));
  }

  private static NodeName pi(int number) {
    return new NodeName("pi" + number);
  }

  private static ClusterSpec spec(int nodes, String extra) {
    StringBuilder text = new StringBuilder("cluster: home\nnodes:\n");
    for (int number = 1; number <= nodes; number++) {
      text.append("  pi%d: {address: 192.168.1.1%d}\n".formatted(number, number));
    }
    return assertInstanceOf(
            ClusterSpecResult.Valid.class, ClusterYaml.parse("cluster.yml", text + extra))
        .spec();
  }
}
