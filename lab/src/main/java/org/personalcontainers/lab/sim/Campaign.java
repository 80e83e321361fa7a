package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.lab.sim.oracle.Tolerance;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/** Runs many seeds in parallel. Each run uses one thread and shares no state with other runs. */
final class Campaign {
  /** More failures than this add no information. */
  private static final int MAX_FAILURES = 20;

  private final Supplier<PlanFunction> planners;
  private final AtomicLong next;
  private final long end;

  Campaign(Supplier<PlanFunction> planners, long first, long count) {
    this.planners = planners;
    this.next = new AtomicLong(first);
    this.end = first + count;
  }

  /** A seed that failed. */
  record Failure(long seed, String invariant, String detail) {}

  /** The number of runs that needed a tolerance, and the first such seed. */
  record ToleranceStats(long runs, long firstSeed) {
    private ToleranceStats with(ToleranceStats other) {
      return new ToleranceStats(runs + other.runs, Math.min(firstSeed, other.firstSeed));
    }
  }

  /** The aggregated results of all runs. */
  static final class Summary {
    private final FaultCoverage coverage = new FaultCoverage();
    private final List<Failure> failures = new ArrayList<>();
    private final TreeMap<Tolerance, ToleranceStats> tolerances = new TreeMap<>();
    private long seeds;
    private long passes;
    private long converged;

    private void add(long seed, Result result) {
      seeds++;
      passes += result.passes();
      coverage.add(result.coverage());
      result.tolerances().forEach(tolerance -> add(tolerance, new ToleranceStats(1, seed)));
      switch (result.outcome()) {
        case Outcome.Converged success -> converged++;
        case Outcome.ConvergedExceptDeadNodes degraded -> {}
        case Outcome.Failed(String invariant, String detail) ->
            failures.add(new Failure(seed, invariant, detail));
      }
    }

    private void add(Tolerance tolerance, ToleranceStats runs) {
      tolerances.merge(tolerance, runs, ToleranceStats::with);
    }

    private void add(Summary other) {
      seeds += other.seeds;
      passes += other.passes;
      converged += other.converged;
      coverage.add(other.coverage);
      failures.addAll(other.failures);
      other.tolerances.forEach(this::add);
    }

    FaultCoverage coverage() {
      return coverage;
    }

    List<Failure> failures() {
      return failures;
    }

    /** Returns how many runs needed each tolerance. */
    SortedMap<Tolerance, ToleranceStats> tolerances() {
      return tolerances;
    }

    long seeds() {
      return seeds;
    }

    long passes() {
      return passes;
    }

    long converged() {
      return converged;
    }
  }

  Summary run() {
    int workers = Runtime.getRuntime().availableProcessors();
    List<Future<Summary>> futures = new ArrayList<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(workers)) {
      for (int worker = 0; worker < workers; worker++) {
        futures.add(pool.submit(this::runWorker));
      }
    }
    Summary all = new Summary();
    futures.forEach(future -> all.add(await(future)));
    all.failures().sort(java.util.Comparator.comparingLong(Failure::seed));
    return all;
  }

  private Summary runWorker() {
    Summary summary = new Summary();
    PlanFunction planner = planners.get();
    long seed = next.getAndIncrement();
    while (seed < end && summary.failures().size() < MAX_FAILURES) {
      summary.add(seed, run(seed, planner));
      seed = next.getAndIncrement();
    }
    return summary;
  }

  private static Result run(long seed, PlanFunction planner) {
    try {
      return Simulation.run(seed, Simulation.scenario(seed), planner, RunHistory.Tracing.OFF);
    } catch (RuntimeException e) {
      throw new IllegalStateException("failed to run seed " + seed, e);
    }
  }

  private static Summary await(Future<Summary> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the campaign was interrupted", e);
    }
  }
}
