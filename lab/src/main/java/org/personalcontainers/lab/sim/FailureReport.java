package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Formats a failure: its seed and the trace of the shortest scenario that fails the same way. */
final class FailureReport {
  private FailureReport() {}

  static List<String> of(Campaign.Failure failure, PlanFunction planner) {
    long seed = failure.seed();
    Scenario shortest =
        Shrinker.of(seed, planner, failure.invariant()).shrink(Simulation.scenario(seed));
    Result result = Simulation.run(seed, shortest, planner, RunHistory.Tracing.ON);
    List<String> lines = new ArrayList<>();
    lines.add("seed " + seed + " violates " + failure.invariant());
    lines.add("spec: " + shortest.spec());
    lines.addAll(result.history());
    lines.add("");
    lines.add("injected events:");
    shortest.events().forEach(event -> lines.add("  " + event));
    lines.add(result.outcome().describe());
    lines.add("to reproduce, run: ./pcctl lab sim --seed " + seed);
    return lines;
  }
}
