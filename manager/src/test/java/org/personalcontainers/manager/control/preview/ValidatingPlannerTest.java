package org.personalcontainers.manager.control.preview;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;

class ValidatingPlannerTest {
  private final PlanningInput input = FreshNodes.input(1);

  @Test
  void acceptsValidPlan() {
    ValidatingPlanner planner = ValidatingPlanner.create();
    planner.plan(input);
    planner.assertNoViolations();
  }

  @Test
  void failsOnInvalidPlan() {
    Plan invalid =
        new Plan(List.of(new HostStep.ConfigureGlusterd(new NodeName("pi1"))), List.of());
    ValidatingPlanner planner = new ValidatingPlanner(ignored -> invalid);
    planner.plan(new PlanningInput(input.spec(), new TreeMap<>(), input.ledger()));
    AssertionFailedError error =
        assertThrows(AssertionFailedError.class, planner::assertNoViolations);
    assertTrue(error.toString().contains("UNREACHABLE_NODE"), error.toString());
  }
}
