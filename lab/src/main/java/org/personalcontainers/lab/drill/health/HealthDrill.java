package org.personalcontainers.lab.drill.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.HealthProbe;
import org.personalcontainers.lab.drill.health.HealthFault.Expectation;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Injects faults one at a time. {@code pcctl cluster status} must report each as exactly one
 * confirmed finding, which must clear after the repair.
 */
public final class HealthDrill implements Drill {
  private static final List<HealthFault> FAULTS =
      Stream.<List<HealthFault>>of(
              // Nodes
              List.of(new DeadNodeFault(), new FrozenAgentFault()),

              // Network
              NetworkFaults.ALL,

              // Machines
              MachineFaults.ALL,

              // Volumes
              StorageFaults.ALL,

              // Services
              ServiceFaults.ALL,

              // Request path
              RequestPathFaults.ALL,
              // Managers
              ManagerFaults.ALL)
          .flatMap(List::stream)
          .toList();

  /** One fault of each group. */
  public static final List<String> SHORT_RUN =
      List.of(
          "dead-node",
          "udp-4789",
          "brick-disk-full",
          "split-brain",
          "crash-loop",
          "dead-ingress",
          "stopped-manager");

  private static final Duration FINDING_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration CLEAR_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int MAX_STATUS_SECONDS = 10;

  private final List<HealthFault> faults;
  private final Duration hold;

  /**
   * @param faultNames empty for all faults
   * @param hold how long each finding must remain the only one before the repair
   */
  public HealthDrill(List<String> faultNames, Duration hold) {
    this.faults =
        faultNames.isEmpty() ? FAULTS : faultNames.stream().map(HealthDrill::fault).toList();
    this.hold = hold;
  }

  private static HealthFault fault(String name) {
    List<String> names = FAULTS.stream().map(HealthFault::name).toList();
    if (!names.contains(name)) {
      throw new LabException.InvalidRequestException(
          "unknown fault \"" + name + "\"; available faults: " + String.join(", ", names));
    }
    return FAULTS.get(names.indexOf(name));
  }

  @Override
  public String name() {
    return "health";
  }

  @Override
  public String description() {
    return "inject faults in turn; cluster status must report each as exactly one finding";
  }

  @Override
  public void run(DrillContext context) {
    List<FaultRun> runs = faults.stream().map(fault -> new FaultRun(context, fault)).toList();
    try {
      runs.forEach(FaultRun::run);
    } finally {
      context.log(row("FAULT", "TO FINDING", "TO CLEAR", "SLOWEST STATUS", "RESULT"));
      runs.forEach(run -> context.log(run.summary()));
    }
    List<String> failed =
        runs.stream().filter(run -> !run.failures.isEmpty()).map(run -> run.fault.name()).toList();
    context.check(failed.isEmpty(), "failed faults: " + String.join(", ", failed));
  }

  private static String row(Object... cells) {
    return "%-24s %10s %9s %15s  %s".formatted(cells);
  }

  private static String format(double seconds) {
    return String.format(Locale.ROOT, "%.1f s", seconds);
  }

  /** The progress and the result of one fault. */
  private final class FaultRun {
    private final DrillContext context;
    private final HealthFault fault;
    private final List<String> failures = new ArrayList<>();
    private RealNode node;
    private Optional<Finding> finding = Optional.empty();
    private String toFinding = "-";
    private String toClear = "-";
    private String lastSummary = "";
    private double slowestStatus;
    private long startNanos;
    private boolean started;

    FaultRun(DrillContext context, HealthFault fault) {
      this.context = context;
      this.fault = fault;
      this.node = context.nodes().getFirst();
    }

    /** Throws only if the cluster is not healthy at the start. */
    void run() {
      context.log("fault " + fault.name());
      startNanos = System.nanoTime();
      await(CLEAR_TIMEOUT, "a healthy cluster", HealthProbe::isHealthy);
      started = true;
      attempt(this::injectAndVerify);
      attempt(this::repair);
      if (slowestStatus > MAX_STATUS_SECONDS) {
        failures.add("cluster status took " + format(slowestStatus));
      }
    }

    private void attempt(Runnable action) {
      try {
        action.run();
      } catch (RuntimeException e) {
        String message = e instanceof LabException lab ? lab.getMessage() : e.toString();
        context.log("  failed: " + message);
        failures.add(message);
      }
    }

    private void injectAndVerify() {
      fault.prepare(context);
      startNanos = System.nanoTime();
      Expectation expected = fault.inject(context);
      node = expected.node();
      context.log("  " + elapsed() + ": injected");
      try {
        await(
            FINDING_TIMEOUT,
            expected.code() + " " + expected.subject(),
            probe -> probe.confirmedProblems().stream().anyMatch(expected::matches));
        toFinding = elapsed();
        long foundNanos = System.nanoTime();
        await(
            hold.plus(FINDING_TIMEOUT),
            "the end of the hold time",
            probe -> {
              verify(expected, probe);
              return DrillContext.secondsSince(foundNanos) >= hold.toSeconds();
            });
      } finally {
        CommandResult status = node.run("pcctl", "cluster", "status");
        context.log((status.out() + status.err()).indent(4).stripTrailing());
      }
    }

    private void verify(Expectation expected, HealthProbe probe) {
      List<Finding> problems = probe.confirmedProblems();
      finding = problems.stream().filter(expected::matches).findFirst().or(() -> finding);
      context.check(
          problems.size() == 1 && expected.matches(problems.getFirst()),
          "expected only " + expected.code() + ", but the status is " + probe.summary());
      int exitCode = probe.result().exitCode();
      context.check(exitCode == 1, "expected exit status 1, but it is " + exitCode);
      for (String phrase : expected.phrases()) {
        context.check(
            problems.getFirst().message().contains(phrase),
            "the message does not contain \"" + phrase + "\"");
      }
    }

    private void repair() {
      startNanos = System.nanoTime();
      fault.repair(context, finding);
      context.log("  " + elapsed() + ": repaired");
      await(CLEAR_TIMEOUT, "the finding to clear", HealthProbe::isHealthy);
      toClear = elapsed();
    }

    private void await(Duration timeout, String description, Predicate<HealthProbe> condition) {
      Await.until(timeout, POLL_INTERVAL, description, () -> condition.test(probe()));
    }

    private HealthProbe probe() {
      HealthProbe probe = HealthProbe.run(node);
      slowestStatus = Math.max(slowestStatus, probe.seconds());
      if (!probe.summary().equals(lastSummary) || probe.seconds() > MAX_STATUS_SECONDS) {
        lastSummary = probe.summary();
        context.log(
            "  %s: %s (%s answered in %s)"
                .formatted(elapsed(), lastSummary, node, format(probe.seconds())));
      }
      return probe;
    }

    private String elapsed() {
      return format(DrillContext.secondsSince(startNanos));
    }

    String summary() {
      String result = failures.isEmpty() ? "passed" : "failed: " + String.join("; ", failures);
      return row(
          fault.name(), toFinding, toClear, format(slowestStatus), started ? result : "not run");
    }
  }
}
