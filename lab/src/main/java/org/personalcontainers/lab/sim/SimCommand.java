package org.personalcontainers.lab.sim;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.PlanFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./pcctl lab sim}. */
@Command(
    name = "sim",
    mixinStandardHelpOptions = true,
    description = "Run the whole system in memory with seeded fault injection.",
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab sim --seeds 10000          run many seeds and show fault coverage",
      "  ./pcctl lab sim --seed 4711            run one seed; shrink and print a failure",
      "  ./pcctl lab sim --seed 4711 --trace    print the trace even if the seed passes",
      "",
      "With 1000 or more seeds, every kind of fault must occur during an effect.",
      "Exit codes: 0 all converged, 1 a seed failed or a fault was not covered, 2 invalid input."
    })
public final class SimCommand implements Callable<Integer> {
  private static final int FAILED = 1;

  @Option(
      names = "--seeds",
      paramLabel = "COUNT",
      defaultValue = "1000",
      description = "Number of seeds to run (default: ${DEFAULT-VALUE}).")
  private long seeds;

  @Option(
      names = "--from",
      paramLabel = "SEED",
      defaultValue = "1",
      description = "First seed (default: ${DEFAULT-VALUE}).")
  private long from;

  @Option(names = "--seed", paramLabel = "SEED", description = "Run only this seed.")
  private @Nullable Long seed;

  @Option(names = "--trace", description = "Print the full trace.")
  private boolean trace;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    if (spec == null) {
      throw new IllegalStateException("sim must be invoked through its command line");
    }
    if (seeds < 1) {
      throw new ParameterException(
          spec.commandLine(), "invalid value " + seeds + " for --seeds: must be at least 1");
    }
    PrintWriter out = spec.commandLine().getOut();
    int code = seed == null ? runCampaign(out) : runSeed(out, seed);
    out.flush();
    return code;
  }

  private int runSeed(PrintWriter out, long number) {
    Scenario scenario = Simulation.scenario(number);
    PlanFunction planner = new Planner()::plan;
    Result result = Simulation.run(number, scenario, planner, RunHistory.Tracing.ON);
    if (result.outcome() instanceof Outcome.Failed(String invariant, String description)) {
      printFailure(out, new Campaign.Failure(number, invariant, description));
      return FAILED;
    }
    if (trace) {
      result.history().forEach(out::println);
    }
    out.println(
        "seed " + number + ": " + result.outcome().describe() + ", " + result.passes() + " passes");
    return 0;
  }

  private int runCampaign(PrintWriter out) {
    long start = System.nanoTime();
    Campaign.Summary summary = new Campaign(() -> new Planner()::plan, from, seeds).run();
    double seconds = (System.nanoTime() - start) / 1e9;
    CampaignReport.of(summary, seconds).forEach(out::println);
    summary.failures().stream().limit(1).forEach(failure -> printFailure(out, failure));
    boolean covered =
        seeds < CampaignReport.MIN_SEEDS_FOR_COVERAGE || summary.coverage().missing().isEmpty();
    return summary.failures().isEmpty() && covered ? 0 : FAILED;
  }

  private static void printFailure(PrintWriter out, Campaign.Failure failure) {
    out.println();
    FailureReport.of(failure, new Planner()::plan).forEach(out::println);
  }
}
