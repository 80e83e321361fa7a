package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Checks that the cluster converges after the injected faults stop. */
final class SimulationTest {
  private static final long SEEDS = Long.getLong("sim.seeds", 100);

  private final PlanFunction planner = new Planner()::plan;

  @Test
  void convergesForAllSeeds() {
    long start = System.nanoTime();
    Campaign.Summary summary = new Campaign(() -> new Planner()::plan, 1, SEEDS).run();
    List<String> report = CampaignReport.of(summary, (System.nanoTime() - start) / 1e9);
    report.forEach(System.out::println);
    summary.failures().stream().limit(1).forEach(this::printFailure);
    assertEquals(List.of(), summary.failures(), "./pcctl lab sim --seed N");
    if (SEEDS >= CampaignReport.MIN_SEEDS_FOR_COVERAGE) {
      assertEquals(
          List.of(), summary.coverage().missing(), "these faults never occurred during an effect");
    }
  }

  /** Regression seeds outside the default range. Each once failed for a different reason. */
  @Test
  void convergesForRegressionSeeds() {
    for (long seed :
        List.of(10_578L, 35_419L, 45_741L, 49_755L, 50_476L, 52_596L, 61_306L, 64_105L, 64_800L)) {
      Outcome outcome =
          Simulation.run(seed, Simulation.scenario(seed), planner, RunHistory.Tracing.OFF)
              .outcome();
      if (outcome instanceof Outcome.Failed(String invariant, String description)) {
        printFailure(new Campaign.Failure(seed, invariant, description));
      }
      assertFalse(outcome instanceof Outcome.Failed, "seed " + seed + ": " + outcome);
    }
  }

  /** Prints the full report, so that the build log is enough to debug the failure. */
  private void printFailure(Campaign.Failure failure) {
    FailureReport.of(failure, planner).forEach(System.out::println);
  }

  @Test
  void sameSeedProducesSameRun() {
    Result first = traced(17);
    Result second = traced(17);
    assertTrue(first.history().size() > 20, "the run should record a history");
    assertEquals(first.history(), second.history());
    assertEquals(first.outcome(), second.outcome());
  }

  private Result traced(long seed) {
    return Simulation.run(seed, Simulation.scenario(seed), planner, RunHistory.Tracing.ON);
  }

  @Test
  void convergesUnattendedWithoutFaults() {
    for (long seed = 1; seed <= SEEDS / 5; seed++) {
      Scenario scenario = new Scenario(Simulation.scenario(seed).spec(), List.of(), 0);
      Result result = Simulation.run(seed, scenario, planner, RunHistory.Tracing.OFF);
      assertEquals(new Outcome.Converged(), result.outcome(), "seed " + seed);
      assertEquals(Simulation.Interventions.NONE, result.interventions(), "seed " + seed);
    }
  }

  /** Guards against a counter that always stays at zero. */
  @Test
  void countsOperatorApprovals() {
    assertTrue(
        LongStream.rangeClosed(1, SEEDS)
            .anyMatch(seed -> traced(seed).interventions().approvals() > 0));
  }

  @Test
  void shrinksFailingScenario() {
    PlanFunction mutated = Mutations.all().getFirst().applyTo(planner);
    long seed = failing(mutated, "UNREACHABLE_NODE");
    Scenario full = Simulation.scenario(seed);
    Scenario shortest = Shrinker.of(seed, mutated, "UNREACHABLE_NODE").shrink(full);
    assertTrue(shortest.events().size() < full.events().size());
    Result result = Simulation.run(seed, shortest, mutated, RunHistory.Tracing.OFF);
    assertEquals("UNREACHABLE_NODE", ((Outcome.Failed) result.outcome()).invariant());
    List<String> report =
        FailureReport.of(
            new Campaign.Failure(seed, "UNREACHABLE_NODE", "the node is off"), mutated);
    assertEquals("seed " + seed + " violates UNREACHABLE_NODE", report.getFirst());
    assertEquals("to reproduce, run: ./pcctl lab sim --seed " + seed, report.getLast());
    assertTrue(report.containsAll(shortest.events().stream().map(due -> "  " + due).toList()));
  }

  /** Returns the first seed with several events that violates the invariant. */
  private static long failing(PlanFunction planner, String invariant) {
    return LongStream.rangeClosed(1, 1_000)
        .filter(seed -> isFailing(seed, planner, invariant))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no seed violates " + invariant));
  }

  private static boolean isFailing(long seed, PlanFunction planner, String invariant) {
    Scenario scenario = Simulation.scenario(seed);
    return scenario.events().size() > 5
        && Simulation.run(seed, scenario, planner, RunHistory.Tracing.OFF).outcome()
            instanceof Outcome.Failed(String violated, String description)
        && violated.equals(invariant);
  }
}
