package org.personalcontainers.lab.bench;

import java.io.PrintStream;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.manager.control.planner.Planner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the cost of planning and how it scales. */
@Command(
    name = "plan",
    mixinStandardHelpOptions = true,
    description = {
      "Measure time and allocation of one planner pass for 3 to 10,000 nodes, half of them"
          + " drifted.",
      "The spec has one stack per node, but these stacks are not planned."
    },
    footer = {"", "Examples:", "  ./pcctl lab bench plan", "  ./pcctl lab bench plan --quick"})
public final class PlanBench implements Callable<Integer> {
  @Option(
      names = "--quick",
      description = "Run fewer and shorter rounds; the results are only approximate.")
  private boolean quick;

  @Override
  public Integer call() throws RunnerException {
    Collection<RunResult> results = new Runner(options()).run();
    print(results.stream().sorted(Comparator.comparingInt(PlanBench::nodes)).toList(), System.out);
    return 0;
  }

  private Options options() {
    return new OptionsBuilder()
        .include(PlannerBenchmark.class.getName())
        .forks(1)
        .warmupIterations(quick ? 2 : 5)
        .measurementIterations(quick ? 2 : 7)
        .warmupTime(TimeValue.seconds(1))
        .measurementTime(TimeValue.seconds(1))
        .addProfiler(GCProfiler.class)
        .verbosity(VerboseMode.SILENT)
        .build();
  }

  private static int nodes(RunResult result) {
    return Integer.parseInt(result.getParams().getParam("nodes"));
  }

  private static void print(List<RunResult> results, PrintStream out) {
    out.println("One planner pass; milliseconds per pass over the rounds of one run:");
    out.println(
        "%8s%8s%10s%10s%10s%12s%14s%10s"
            .formatted(
                "nodes", "steps", "mean", "min", "max", "us/node", "KB allocated", "growth"));
    double before = Double.NaN;
    for (RunResult result : results) {
      double mean = result.getPrimaryResult().getScore();
      out.println(row(result, mean, before));
      before = mean / nodes(result);
    }
    out.println(
        "Growth: time per node relative to the previous row. Targets: 100 ms at 1000, 1000 ms at"
            + " 10000.");
  }

  private static String row(RunResult result, double mean, double perNodeBefore) {
    int nodes = nodes(result);
    var statistics = result.getPrimaryResult().getStatistics();
    double allocated = allocatedBytes(result) / 1024;
    String growth =
        Double.isNaN(perNodeBefore) ? "" : "%.2f".formatted(mean / nodes / perNodeBefore);
    return "%8d%8d%10.3f%10.3f%10.3f%12.2f%12.0f%10s"
        .formatted(
            nodes,
            plan(nodes).steps().size(),
            mean,
            statistics.getMin(),
            statistics.getMax(),
            1000 * mean / nodes,
            allocated,
            growth);
  }

  /** Returns the bytes allocated per pass. */
  private static double allocatedBytes(RunResult result) {
    var measured = result.getSecondaryResults().get("gc.alloc.rate.norm");
    return measured == null ? Double.NaN : measured.getScore();
  }

  private static Plan plan(int nodes) {
    return new Planner().plan(DriftedCluster.of(nodes));
  }
}
