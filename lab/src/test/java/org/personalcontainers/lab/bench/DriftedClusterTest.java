package org.personalcontainers.lab.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.manager.control.planner.Planner;

class DriftedClusterTest {
  private final PlanningInput drifted = DriftedCluster.of(30);
  private final Plan plan = new Planner().plan(drifted);

  /** Local directories belong to a different storage driver. */
  @Test
  void producesStepsForEveryPlannerExceptLocalStorage() {
    Set<String> kinds =
        plan.steps().stream()
            .map(step -> step.getClass().getSimpleName())
            .collect(Collectors.toSet());
    assertEquals(
        Set.of(
            "WriteFirewall",
            "WriteHosts",
            "SetDockerGid",
            "JoinSwarm",
            "SetHeartbeat",
            "SetAvailability",
            "LabelNode",
            "CreateOverlay",
            "WriteLedger",
            "CreateMacvlanRange",
            "CreateMacvlan",
            "SetVolumeOptions",
            "MountVolume"),
        kinds);
  }

  @Test
  void producesValidPlan() {
    assertEquals(List.of(), PlanValidator.validate(drifted, plan));
  }
}
