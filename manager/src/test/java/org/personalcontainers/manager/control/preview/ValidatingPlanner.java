package org.personalcontainers.manager.control.preview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.personalcontainers.core.check.PlanValidator;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/**
 * Wraps the planner in tests and validates every plan. Code that plans on its own thread uses an
 * instance, and the test checks for violations at the end.
 */
public final class ValidatingPlanner implements PlanFunction {
  private final PlanFunction delegate;
  private final List<PlanViolation> violations = new CopyOnWriteArrayList<>();

  ValidatingPlanner(PlanFunction delegate) {
    this.delegate = delegate;
  }

  public static ValidatingPlanner create() {
    return new ValidatingPlanner(new Planner()::plan);
  }

  @Override
  public Plan plan(PlanningInput input) {
    Plan plan = delegate.plan(input);
    violations.addAll(PlanValidator.validate(input, plan));
    return plan;
  }

  /** Fails if any plan so far violated an invariant. */
  public void assertNoViolations() {
    assertEquals(List.of(), violations);
  }

  /** Creates and validates one plan. */
  public static Plan planAndValidate(PlanningInput input) {
    ValidatingPlanner planner = create();
    Plan plan = planner.plan(input);
    planner.assertNoViolations();
    return plan;
  }

  /** Creates a preview and validates each of its passes. */
  public static PlanPreview previewAndValidate(PlanningInput input) {
    PlanPreview preview = PlanPreview.of(new Planner(), input);
    assertValid(input, preview);
    return preview;
  }

  private static void assertValid(PlanningInput start, PlanPreview preview) {
    PlanningInput input = start;
    for (Plan pass : preview.passes()) {
      assertEquals(List.of(), PlanValidator.validate(input, pass));
      input = PlanPreview.after(input, pass.steps());
    }
  }
}
