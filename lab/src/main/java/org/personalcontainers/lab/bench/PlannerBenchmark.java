package org.personalcontainers.lab.bench;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.manager.control.planner.Planner;

/** The JMH benchmark of one planner pass over a drifted cluster. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
public class PlannerBenchmark {
  @Param({"3", "30", "300", "1000", "10000"})
  public int nodes;

  private final Planner planner = new Planner();
  private PlanningInput input = DriftedCluster.of(3);

  @Setup
  public void setUp() {
    input = DriftedCluster.of(nodes);
  }

  /** Rebuilds the planning input, as the manager does in each pass. */
  @Benchmark
  public Plan plan() {
    return planner.plan(new PlanningInput(input.spec(), input.observations(), input.ledger()));
  }
}
