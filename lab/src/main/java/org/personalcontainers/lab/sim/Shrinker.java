package org.personalcontainers.lab.sim;

import java.util.function.Predicate;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Removes events from a failing scenario until every remaining event is needed for the failure. */
final class Shrinker {
  private final Predicate<Scenario> stillFails;

  Shrinker(Predicate<Scenario> stillFails) {
    this.stillFails = stillFails;
  }

  /**
   * Creates a shrinker for one seed. A run that violates another invariant is a different failure.
   */
  static Shrinker of(long seed, PlanFunction planner, String invariant) {
    return new Shrinker(scenario ->
        Simulation.run(seed, scenario, planner, RunHistory.Tracing.OFF).outcome()
                instanceof Outcome.Failed(var name, var description)
            && name.equals(invariant));
  }

  /** Repeats until nothing changes, because removing one event can make another unnecessary. */
  Scenario shrink(Scenario failing) {
    Scenario scenario = failing;
    Scenario shorter = pass(scenario);
    while (shorter.events().size() < scenario.events().size()) {
      scenario = shorter;
      shorter = pass(scenario);
    }
    return scenario;
  }

  private Scenario pass(Scenario failing) {
    Scenario scenario = failing;
    for (int index = failing.events().size() - 1; index >= 0; index--) {
      Scenario fewer = scenario.without(index);
      if (stillFails.test(fewer)) {
        scenario = fewer;
      }
    }
    return scenario;
  }
}
