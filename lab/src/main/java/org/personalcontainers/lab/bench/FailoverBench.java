package org.personalcontainers.lab.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how long the tasks of a failed node are down. */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    description = {
      "Measure how long a task takes to restart elsewhere after its node loses power, for a worker",
      "and for the swarm leader, with the pcctl defaults and with the swarm defaults. Then measure how",
      "long PostgreSQL on a block volume does not commit after a power cut and during a drain,",
      "and how long the floating address does not answer after its node loses power."
    },
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab bench failover",
      "  ./pcctl lab bench failover --rounds 9",
      "  ./pcctl lab bench failover --database-only --rounds 1"
    })
public final class FailoverBench implements Callable<Integer> {
  private static final int MIN_ROUNDS = 5;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Number of rounds, at least 5 for tasks (default: ${DEFAULT-VALUE}).")
  private int rounds = MIN_ROUNDS;

  @Option(names = "--database-only", description = "Skip the measurement of plain tasks.")
  private boolean databaseOnly;

  @Override
  public Integer call() {
    int minimum = databaseOnly ? 1 : MIN_ROUNDS;
    if (rounds < minimum) {
      throw new LabException.InvalidRequestException(
          "invalid value " + rounds + " for --rounds: must be at least " + minimum);
    }
    if (!databaseOnly) {
      measureTasks();
    }
    BenchCluster.measure(
        Optional.empty(),
        FailoverBench::log,
        lab -> log(DatabaseFailoverBench.measure(lab, rounds, FailoverBench::log)));
    return 0;
  }

  private void measureTasks() {
    Map<FailoverScenario, List<Double>> durations = new LinkedHashMap<>();
    LabName name = new LabName("bench-" + ProcessHandle.current().pid());
    try (RealLab lab = RealLab.of(LabHome.fromEnvironment(), name, FailoverBench::log)) {
      lab.bindToCurrentProcess();
      lab.up(3, List.of());
      PlainSwarm swarm = new PlainSwarm(lab);
      swarm.create();
      for (int round = 0; round < rounds; round++) {
        measure(swarm, durations);
      }
    }
    for (FailoverScenario.Victim victim : FailoverScenario.Victim.values()) {
      log(report(victim, durations));
    }
  }

  /** Interleaves the four scenarios, so that load on the host affects all of them equally. */
  private static void measure(PlainSwarm swarm, Map<FailoverScenario, List<Double>> durations) {
    for (FailoverScenario.Settings settings : FailoverScenario.Settings.values()) {
      swarm.setHeartbeat(settings.heartbeat());
      for (FailoverScenario.Victim victim : FailoverScenario.Victim.values()) {
        FailoverScenario scenario = new FailoverScenario(settings, victim);
        double milliseconds = measure(swarm, scenario);
        log("%s: %.1f s".formatted(scenario.describe(), milliseconds / 1000));
        durations.computeIfAbsent(scenario, each -> new ArrayList<>()).add(milliseconds);
      }
    }
  }

  private static double measure(PlainSwarm swarm, FailoverScenario scenario) {
    return switch (scenario.victim()) {
      case WORKER -> measureWorker(swarm, scenario.settings());
      case LEADER -> downtime(swarm, scenario.settings(), swarm::leader);
    };
  }

  /** Promotes the worker again afterwards, so that all nodes are managers. */
  private static double measureWorker(PlainSwarm swarm, FailoverScenario.Settings settings) {
    RealNode worker = swarm.demoteOne();
    double milliseconds = downtime(swarm, settings, () -> worker);
    swarm.promote(worker);
    return milliseconds;
  }

  /**
   * Measures one failover.
   *
   * @param victimSelector selects the victim once the tasks are running, because the leader can
   *     change until then
   */
  private static double downtime(
      PlainSwarm swarm, FailoverScenario.Settings settings, Supplier<RealNode> victimSelector) {
    swarm.deploy(settings.restartDelay());
    RealNode victim = victimSelector.get();
    double milliseconds = swarm.kill(victim);
    swarm.restart(victim);
    swarm.undeploy();
    return milliseconds;
  }

  /** Prints one table per victim, because worker and leader failures are not comparable. */
  static String report(
      FailoverScenario.Victim victim, Map<FailoverScenario, List<Double>> durations) {
    List<Timings> all =
        Arrays.stream(FailoverScenario.Settings.values())
            .map(settings -> timings(new FailoverScenario(settings, victim), durations))
            .toList();
    return ResultTables.table(
            "Milliseconds until the task runs elsewhere when " + victim.describe(), all)
        + "Target with pcctl defaults: "
        + victim.target()
        + ".\n";
  }

  private static Timings timings(
      FailoverScenario scenario, Map<FailoverScenario, List<Double>> durations) {
    return new Timings(scenario.settings().describe(), durations.getOrDefault(scenario, List.of()));
  }

  private static void log(String message) {
    System.out.println(message);
  }
}
