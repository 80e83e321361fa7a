package org.personalcontainers.lab.bench;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.RealLab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the bootstrap of three fresh nodes and compares it with an optimized reference script.
 */
@Command(
    name = "bootstrap",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the bootstrap of three fresh nodes, with new nodes in each round,",
      "interleaved with the reference script lab/bench/reference-bootstrap.sh, which creates the"
          + " same cluster."
    },
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab bench bootstrap",
      "  ./pcctl lab bench bootstrap --rounds 9 --trace bootstrap.json"
    })
public final class BootstrapBench implements Callable<Integer> {
  private static final int MIN_ROUNDS = 5;
  private static final List<BootstrapMethod> METHODS =
      List.of(new ReferenceScriptBootstrap(), new PcctlBootstrap());

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Number of rounds, at least 5 (default: ${DEFAULT-VALUE}).")
  private int rounds = MIN_ROUNDS;

  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description = "Write a trace for Perfetto or a browser's tracing page.")
  private Optional<Path> trace = Optional.empty();

  @Override
  public Integer call() {
    if (rounds < MIN_ROUNDS) {
      throw new LabException.InvalidRequestException(
          "invalid value " + rounds + " for --rounds: must be at least 5");
    }
    Map<String, List<BootstrapRun>> runs = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (BootstrapMethod method : METHODS) {
        runs.computeIfAbsent(method.name(), name -> new ArrayList<>()).add(runOnce(method));
      }
    }
    print(runs, System.out);
    trace.ifPresent(file -> BenchTraceWriter.write(file, runs));
    return 0;
  }

  /** Uses new nodes for each run, because leftovers from one round would speed up the next. */
  private static BootstrapRun runOnce(BootstrapMethod method) {
    LabName name = new LabName("bench-" + ProcessHandle.current().pid());
    try (RealLab lab = RealLab.of(LabHome.fromEnvironment(), name, BootstrapBench::log)) {
      lab.bindToCurrentProcess();
      lab.up(3, List.of());
      method.awaitReady(lab);
      BootstrapRun run = method.run(lab);
      BootstrapEndState.verify(method, lab);
      log("%s: %.2f s".formatted(method.name(), run.milliseconds() / 1000));
      return run;
    }
  }

  private static void log(String message) {
    System.out.println(message);
  }

  static void print(Map<String, List<BootstrapRun>> runs, PrintStream out) {
    List<Timings> all = new ArrayList<>();
    runs.forEach((name, methodRuns) ->
        all.add(new Timings(name, methodRuns.stream().map(BootstrapRun::milliseconds).toList())));
    out.println(
        ResultTables.table("Total milliseconds", all)
            + "Budget for bootstrap: 2.5 times the reference.\n");
    runs.forEach(
        (name, methodRuns) -> out.println(ResultTables.steps("Steps of " + name, methodRuns)));
  }
}
