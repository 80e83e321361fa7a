package org.personalcontainers.lab.drill.load;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.cluster.ConfiguredCluster;
import org.personalcontainers.lab.cluster.DaemonSocket;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.DatabaseStack.Database;
import org.personalcontainers.lab.cluster.Household;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.PacketFilter;
import org.personalcontainers.lab.drill.harness.TargetProcess;
import org.personalcontainers.lab.drill.load.SoakReport.Probe;
import org.personalcontainers.lab.drill.load.SoakReport.Resource;
import org.personalcontainers.lab.drill.node.KillProcessesDrill;
import org.personalcontainers.lab.drill.storage.DatabaseFailoverDrill;
import org.personalcontainers.lab.drill.storage.DatabaseFault;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Runs a fully configured cluster through random faults, deployments, backups and reboots. After a
 * failed action it continues if the cluster recovers, so that one run can find several defects.
 *
 * @param selected the actions to run in this order; empty for random ones
 */
public record SoakDrill(Optional<Duration> duration, List<String> selected) implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private static final int DATABASE_MIB = 3072;

  // The budgets for the longest outage of any app.
  private static final Duration FAILOVER = Duration.ofSeconds(60);
  private static final Duration COLD_START = Duration.ofSeconds(90);
  private static final Duration PLANNED = Duration.ofSeconds(30);

  private static final String DIAGNOSTICS =
      """
      for command in 'cluster status' 'operation ls' 'volume ls' 'stack ls' events; do
        timeout 9 pcctl $command 2>&1 | tail -n 40
      done
      timeout 9 docker ps
      journalctl -q -n 80 -u personal-containers-agent -u personal-containers-manager
      """;

  @Override
  public String name() {
    return "soak";
  }

  @Override
  public String description() {
    return "run apps through two hours of random faults, deployments, backups and reboots";
  }

  @Override
  public void run(DrillContext plain) {
    long start = System.nanoTime();
    DrillContext context =
        plain.withLog(line ->
            plain.log(
                "%tT %5.0f s  %s"
                    .formatted(
                        Instant.now().atZone(ZoneOffset.UTC),
                        DrillContext.secondsSince(start),
                        line)));
    Duration length = duration.orElse(Duration.ofMinutes(context.fullOrShort(120, 12)));
    context.log("seed " + context.seed() + ", " + length.toMinutes() + " minutes");
    SoakReport report = new SoakReport();
    Household household = new Household(context.lab());
    try (ConfiguredCluster cluster = new ConfiguredCluster(context.lab(), context::log);
        DatabaseStack databases =
            DatabaseStack.deploy(context.lab(), DATABASE_MIB, DatabaseStack.Load.LIGHT)) {
      household.deployApps(context::log);
      context.log("filling the volume of a database");
      databases.fillHalf();
      context.log("deploying the PostgreSQL app");
      cluster.deployApp();
      context.log("configuring backups");
      cluster.configureBackups(household.server());
      new Run(context, cluster, household, databases, report, start).execute(length, selected);
    } catch (RuntimeException e) {
      fail(context, report, "the drill ended early", e);
    }
    context.log("report for seed " + context.seed() + "\n" + report.text());
    context.check(report.failures().isEmpty(), "the soak drill failed with seed " + context.seed());
  }

  private static void fail(
      DrillContext context, SoakReport report, String step, RuntimeException error) {
    report.addError(step + ": " + error.getMessage());
    StringWriter trace = new StringWriter();
    error.printStackTrace(new PrintWriter(trace));
    context.log("FAILED: " + step + ": " + trace);
    for (RealNode node : context.nodes()) {
      try {
        context.log("state of " + node + "\n" + node.shell(DIAGNOSTICS));
      } catch (RuntimeException e) {
        context.log("cannot get the state of " + node + ": " + e.getMessage());
      }
    }
  }

  private record Action(String name, Duration budget, Consumer<Random> body) {}

  private static final class Run {
    private final DrillContext context;
    private final RealLab lab;
    private final ConfiguredCluster cluster;
    private final Household household;
    private final DatabaseStack databases;
    private final SoakReport report;
    private final long startNanos;
    private final double startEpochSeconds;
    private final Random random;
    private final Set<Action> performed = new HashSet<>();

    /** One for each action, so that the check after an action does not read all earlier files. */
    private final List<ChecksumWriter> writers = new ArrayList<>();

    Run(
        DrillContext context,
        ConfiguredCluster cluster,
        Household household,
        DatabaseStack databases,
        SoakReport report,
        long startNanos) {
      this.context = context;
      this.lab = context.lab();
      this.cluster = cluster;
      this.household = household;
      this.databases = databases;
      this.report = report;
      this.startNanos = startNanos;
      this.startEpochSeconds = Instant.now().toEpochMilli() / 1000.0 - now();
      this.random = new Random(context.seed());
    }

    private double now() {
      return DrillContext.secondsSince(startNanos);
    }

    void execute(Duration length, List<String> selected) {
      List<PeriodicTask> monitors = new ArrayList<>();
      try {
        monitors.add(monitor(Probe.WEB, cluster::webAnswers));
        monitors.add(monitor(Probe.APP, cluster::appAnswers));
        monitors.add(monitor(Probe.LOGIN, household::wikiAnswers));
        monitors.add(monitor(Probe.GITEA, household::giteaAnswers));
        monitors.add(
            monitor(
                Probe.POSTGRES,
                () -> databases.hasCommittedWithin(Database.POSTGRES, POLL_INTERVAL)));
        monitors.add(
            monitor(
                Probe.SQLITE, () -> databases.hasCommittedWithin(Database.SQLITE, POLL_INTERVAL)));
        context.nodes().forEach(node -> monitors.add(monitorStatus(node)));
        awaitRecovery();
        attempt("measure resources", this::measureResources);
        attempt(
            "perform the actions",
            selected.isEmpty()
                ? () -> performActions(now() + length.toSeconds())
                : () -> selected.stream().map(this::named).toList().forEach(this::perform));
      } finally {
        monitors.forEach(PeriodicTask::stop);
        monitors.forEach(task -> task.join(TIMEOUT));
      }
      context.log("checking all files, the alerts, the backups and the copies of the databases");
      attempt("check the databases", databases::verify);
      attempt("check the large files", household::verifyLargeFiles);
      attempt("check all files", () -> writers.forEach(it -> it.verify(context.anyRunningNode())));
      attempt(
          "send an alert",
          () -> {
            int before = cluster.alerts();
            pcctl("alert test");
            context.await(Duration.ofMinutes(1), "the test alert", () -> cluster.alerts() > before);
          });
      attempt("test the backups", () -> pcctl("backup test"));
      attempt("compare the copies", () -> DatabaseFailoverDrill.verifyCopies(context, databases));
    }

    /** Every third action is maintenance. Each kind of it runs at least once. */
    private void performActions(double end) {
      List<Action> maintenance = maintenance();
      List<Action> faults = new ArrayList<>();
      for (int i = 0; now() < end; i++) {
        if (faults.isEmpty()) {
          faults.addAll(faults());
          Collections.shuffle(faults, random);
        }
        perform(i % 3 == 2 ? maintenance.get(i / 3 % maintenance.size()) : faults.removeLast());
      }
      for (Action action : maintenance) {
        if (!performed.contains(action)) {
          perform(action);
        }
      }
    }

    private Action named(String name) {
      List<Action> all = Stream.concat(faults().stream(), maintenance().stream()).toList();
      return all.stream()
          .filter(action -> action.name().equals(name))
          .findFirst()
          .orElseThrow(() ->
              new LabException.InvalidRequestException(
                  "unknown fault \"%s\"; available faults: %s"
                      .formatted(name, all.stream().map(Action::name).toList())));
    }

    private List<Action> maintenance() {
      return List.of(
          new Action("deployment", PLANNED, _ -> cluster.updateApp(writers.size() + 1L)),
          new Action("backup", SoakReport.STALL, _ -> pcctl("backup run")),
          new Action("rolling-reboot", PLANNED, _ -> reboot()),
          new Action("git-commit", SoakReport.STALL, _ -> household.updateWiki()));
    }

    private static Duration budget(DatabaseFault fault) {
      return switch (fault) {
        case ALL_POWER_CUT -> COLD_START;
        case ALL_LINKS_CUT -> DatabaseFault.Injector.OUTAGE.plus(COLD_START);
        default -> FAILOVER;
      };
    }

    private List<Action> faults() {
      List<Action> faults = new ArrayList<>();
      // Repeated growth would fill the brick disks.
      for (DatabaseFault fault :
          EnumSet.complementOf(EnumSet.of(DatabaseFault.POWER_CUT_IN_GROWTH))) {
        if (fault != DatabaseFault.FULL_BRICK) {
          faults.add(
              new Action(
                  fault.toString(),
                  budget(fault),
                  choices ->
                      new DatabaseFault.Injector(context, databases, choices).inject(fault)));
        } else {
          faults.add(
              new Action(fault.toString(), budget(fault), choices -> fillBrick(pick(choices))));
        }
      }
      for (TargetProcess process : TargetProcess.values()) {
        faults.add(
            new Action(
                "kill-" + process.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                FAILOVER,
                choices -> kill(pick(choices), process)));
      }
      return faults;
    }

    private RealNode pick(Random choices) {
      return context.nodes().get(choices.nextInt(context.nodes().size()));
    }

    private void perform(Action action) {
      Random choices = new Random(random.nextLong());
      String step = "action " + (writers.size() + 1) + " (" + action.name() + ")";
      performed.add(action);

      ChecksumWriter writer = ChecksumWriter.start(pick(choices)).slowly();
      writers.add(writer);
      context.log(step);
      double start = now();
      try {
        if (!attempt(step, () -> action.body().accept(choices))) {
          removeFaults();
        }
        awaitRecovery();
      } finally {
        report.addAction(action.name(), action.budget(), start, now());
        writer.stop();
      }
      attempt("databases after " + step, () -> context.log("  " + databases.verify()));
      attempt("apps after " + step, () -> context.log("  " + household.verify()));
      attempt("files after " + step, () -> context.log("  " + writer.verify(pick(choices))));
      attempt("resources after " + step, this::measureResources);
      attempt("Docker's log after " + step, this::readDockerPauses);
    }

    private boolean attempt(String step, Runnable body) {
      try {
        body.run();
        return true;
      } catch (RuntimeException e) {
        fail(context, report, step, e);
        return false;
      }
    }

    /** An action that has failed can leave its fault in place. */
    private void removeFaults() {
      context.boot(
          context.nodes().stream().filter(node -> !node.isRunning()).map(RealNode::name).toList());
      for (RealNode node : context.nodes()) {
        lab.reconnect(node.name());
        PacketFilter.clear(node);
        node.run("sh", "-c", "rm -f /gluster/lab-fill; pkill -CONT -x 'java|glusterfs'");
      }
      context.nodes().forEach(node -> pcctl("node activate " + node + " --yes --no-wait"));
    }

    private void kill(RealNode node, TargetProcess process) {
      context.log("  killing " + process.description() + " on " + node);
      KillProcessesDrill.awaitRestart(
          context, node, process, KillProcessesDrill.kill(context, node, process));
    }

    /** Unlike {@link DatabaseFault#FULL_BRICK}, this does not start the heal manually. */
    private void fillBrick(RealNode node) {
      context.log("  filling the brick disk of " + node);
      String file = lab.fill(node.name(), "/gluster");
      context.sleep(Duration.ofSeconds(30));
      node.output("rm", file);
    }

    private void reboot() {
      awaitRecovery();
      List<OperationId> earlier = reboots().map(OperationList.Item::id).toList();
      pcctl("cluster reboot --yes --no-wait");
      Await.until(
          TIMEOUT.multipliedBy(2),
          POLL_INTERVAL,
          "the rolling reboot to end",
          () -> {
            Optional<OperationList.Item> ended =
                reboots()
                    .filter(
                        it -> !earlier.contains(it.id()) && it.state() != Operation.State.RUNNING)
                    .findFirst();
            ended.ifPresent(
                it -> context.check(it.state() == Operation.State.SUCCEEDED, it.toString()));
            return ended.isPresent();
          });
    }

    private Stream<OperationList.Item> reboots() {
      return context.nodes().stream()
          .flatMap(node -> read(node, "/v1/operations", OperationList.class).stream())
          .limit(1)
          .flatMap(list -> list.operations().stream())
          .filter(it -> it.kind() == OperationList.Kind.MAINTAIN_NODES);
    }

    /**
     * The direct checks of Docker and Gluster are expensive, so they start after the status is
     * good.
     */
    private void awaitRecovery() {
      long start = System.nanoTime();
      awaitHealthyStatus();
      new BlockStoreProbe(lab).awaitHealed();
      context.awaitHealthy(TIMEOUT, start, "  cluster");
      awaitHealthyStatus();
    }

    private void awaitHealthyStatus() {
      Await.until(
          TIMEOUT,
          POLL_INTERVAL,
          "all apps to work, the status to be HEALTHY and all operations to end",
          () ->
              report.failingProbes().isEmpty()
                  && status(context.nodes().getFirst())
                      .filter(it -> it.health().health() == HealthState.HEALTHY)
                      .filter(it -> it.runningOperations().isEmpty())
                      .isPresent());
    }

    /** Runs after each action, because a power cut loses the end of the journal. */
    private void readDockerPauses() {
      for (RealNode node : context.nodes()) {
        node.shell(
                "journalctl -qu docker -o short-unix --since -20min | awk '/Bulk sync to node .* timed out/ {print $1}'")
            .lines()
            .forEach(time -> report.addDockerPause(Double.parseDouble(time) - startEpochSeconds));
      }
    }

    private void measureResources() {
      for (RealNode node : context.nodes()) {
        Map<Resource, Long> values = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
          values.put(resource, Long.parseLong(node.shell(resource.script)));
        }
        values.forEach((resource, value) -> report.addResource(resource, node.toString(), value));
        context.log("  " + node + " " + values);
      }
    }

    private PeriodicTask monitor(Probe probe, BooleanSupplier works) {
      return PeriodicTask.every(
          Duration.ofSeconds(1),
          "probe " + probe,
          report::addError,
          () -> {
            double time = now();
            boolean succeeded = works.getAsBoolean();
            if (report.addProbe(probe, time, succeeded)) {
              context.log("  " + probe + (succeeded ? " is up" : " is down"));
            }
          });
    }

    private PeriodicTask monitorStatus(RealNode node) {
      AtomicReference<String> logged = new AtomicReference<>("");
      return PeriodicTask.every(
          Duration.ofSeconds(5),
          "get the status on " + node,
          context::log,
          () -> {
            Optional<HealthReport> health = status(node).map(ClusterStatus::health);
            if (health.filter(it -> it.health() == HealthState.HEALTHY).isPresent()) {
              report.addHealthyStatus(node.toString(), now());
            }
            String summary = health.map(Run::summarize).orElse("no response");
            if (!summary.equals(logged.getAndSet(summary))) {
              context.log("  status on " + node + ": " + summary);
            }
          });
    }

    private static String summarize(HealthReport health) {
      return health.health()
          + " "
          + health.findings().stream()
              .filter(it -> it.severity() != Severity.INFO)
              .map(it -> it.code() + " " + it.subject())
              .toList();
    }

    private static Optional<ClusterStatus> status(RealNode node) {
      return read(node, "/v1/status", ClusterStatus.class);
    }

    private static <T> Optional<T> read(RealNode node, String path, Class<T> type) {
      try {
        return DaemonSocket.MANAGER.get(node, path, JsonCodec.large(type));
      } catch (LabException off) {
        return Optional.empty();
      }
    }

    private void pcctl(String arguments) {
      context.log("  pcctl " + arguments + "\n" + LabStack.pcctl(lab, TIMEOUT, arguments));
    }
  }
}
