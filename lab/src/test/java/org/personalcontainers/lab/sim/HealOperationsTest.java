package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.check.PlanInvariant;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.SplitBrainChoice;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.VolumeFilePath;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Runs the operations that heal a volume and resolve a split-brain. */
final class HealOperationsTest {
  private static final long START = 60_000;
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final String NODES =
      """
      cluster: home
      nodes:
        pi1: {address: 192.168.1.11}
        pi2: {address: 192.168.1.12}
        pi3: {address: 192.168.1.13}
      """;
  private static final String ARBITER = "storage: {volumes: {docker: {replicas: 2, arbiter: pi3}}}";

  private final List<ScheduledEvent> events = new ArrayList<>();
  private final Map<String, Step> jobs = new LinkedHashMap<>();
  private final List<PlanningInput> inputs = new ArrayList<>();
  private String yaml = NODES;

  @Test
  void savesVersionsOnOtherNodesBeforeOverwriting() {
    resolve("pi2");

    assertEquals(1, run().interventions().approvals());
    assertEquals(List.of("save pi1", "save pi3", "overwrite pi1"), List.copyOf(jobs.keySet()));
    assertEquals(Operation.State.SUCCEEDED, operation().state());
    assertEquals(new VolumeTask.ResolveSplitBrain(DOCKER, "saved", List.of()), operation().task());
  }

  @Test
  void neverKeepsVersionOfArbiter() {
    yaml += ARBITER;
    resolve("pi3");

    run();

    assertEquals(Map.of(), jobs);
    assertEquals(Operation.State.FAILED, operation().state());
  }

  @Test
  void fullHealChecksEachDataBrick() {
    yaml += ARBITER;
    at(START, new ScenarioEvent.OperationRequested(new VolumeTask.HealFiles(DOCKER, true)));

    assertEquals(0, run().interventions().approvals());
    assertEquals(List.of("check pi1", "check pi2", "heal pi1"), List.copyOf(jobs.keySet()));
    assertEquals(Operation.State.SUCCEEDED, operation().state());
  }

  @Test
  void resolvesAfterPowerCutInEachPhase() {
    for (long delay = 1_000; delay < 16_000; delay += 2_000) {
      events.clear();
      resolve("pi2");
      at(START + 5_000 + delay, new ScenarioEvent.PowerCutAll(10_000));

      assertEquals(1, run().interventions().approvals());
      assertEquals(Operation.State.SUCCEEDED, operation().state(), "after " + delay + " ms");
    }
  }

  @Test
  void validatorRejectsOverwritingWithoutApprovalOrSavedVersions() {
    resolve("pi2");
    run();
    PlanningInput unapproved =
        inputs.stream()
            .filter(input -> !input.ledger().operations().running().isEmpty())
            .findFirst()
            .orElseThrow();

    assertEquals(
        Set.of(PlanInvariant.UNAPPROVED, PlanInvariant.BRICK_MAY_HOLD_DATA),
        PlanValidator.validate(unapproved, new Plan(List.of(jobs.get("overwrite pi1")), List.of()))
            .stream()
            .map(violation -> violation.invariant())
            .collect(Collectors.toSet()));
  }

  private void resolve(String keep) {
    Gfid gfid = new Gfid("48c6da7a-3706-4364-95f5-31c6c24869a2");
    SplitBrainChoice file =
        new SplitBrainChoice(new VolumeFilePath("/file"), gfid, false, new NodeName(keep));
    at(
        START,
        new ScenarioEvent.OperationRequested(
            new VolumeTask.ResolveSplitBrain(DOCKER, "saved", List.of(file))));
    at(START + 5_000, new ScenarioEvent.Approved());
  }

  private void at(long time, ScenarioEvent event) {
    events.add(new ScheduledEvent(time, Scenario.Trigger.IMMEDIATE, event));
  }

  private Operation operation() {
    return inputs.getLast().ledger().operations().all().getLast();
  }

  private Simulation.Result run() {
    ClusterSpec spec =
        assertInstanceOf(ClusterSpecResult.Valid.class, ClusterYaml.parse("cluster.yml", yaml))
            .spec();
    Planner planner = new Planner();
    PlanFunction recording =
        input -> {
          inputs.add(input);
          Plan plan = planner.plan(input);
          for (Step step : plan.steps()) {
            if (step instanceof HostStep.StartJob start) {
              jobs.put(start.id().name() + " " + start.node(), step);
            }
          }
          return plan;
        };
    Simulation.Result result =
        Simulation.run(1, new Scenario(spec, events, 2 * START), recording, RunHistory.Tracing.OFF);
    assertEquals(new Simulation.Outcome.Converged(), result.outcome());
    return result;
  }
}
