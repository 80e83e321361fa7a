package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.lab.cluster.ConfiguredCluster;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.NodeKind;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the resource usage of the daemons on an idle cluster and under status requests. */
@Command(
    name = "idle",
    aliases = "memory",
    mixinStandardHelpOptions = true,
    description = {
      "Measure memory, CPU time and disk writes of the agent, the manager and the whole node,",
      "first on an idle cluster and then under status and plan requests."
    },
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab bench idle",
      "  ./pcctl lab bench memory --rounds 9",
      "  ./pcctl lab bench idle --lab mine --minutes 60"
    })
public final class IdleBench implements Callable<Integer> {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(3);
  private static final String MANAGER = "manager";
  private static final Map<String, String> UNITS = units();

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Idle minutes per round (default: ${DEFAULT-VALUE}).")
  private int minutes = 5;

  @Option(
      names = "--load-minutes",
      paramLabel = "N",
      description = "Minutes under load per round, or 0 to skip (default: ${DEFAULT-VALUE}).")
  private int loadMinutes = 2;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Number of rounds (default: ${DEFAULT-VALUE}).")
  private int rounds = 1;

  @Option(
      names = "--lab",
      paramLabel = "NAME",
      description = "Use this running lab instead of a temporary cluster.")
  private Optional<LabName> existingLab = Optional.empty();

  @Option(
      names = "--configured",
      description =
          "First add the ingress, a floating address, PostgreSQL on a block volume, backups and alerts.")
  private boolean configured;

  private final ResourceUsageTable idle = new ResourceUsageTable();
  private final ResourceUsageTable loaded = new ResourceUsageTable();

  @Override
  public Integer call() {
    if (rounds < 1 || minutes < 1 || loadMinutes < 0) {
      throw new LabException.InvalidRequestException(
          "--rounds and --minutes must be at least 1, and --load-minutes must be at least 0");
    }
    BenchCluster.measure(
        existingLab, IdleBench::log, configured ? this::measureConfigured : this::measure);
    return 0;
  }

  private void measureConfigured(RealLab lab) {
    try (ConfiguredCluster cluster = new ConfiguredCluster(lab, IdleBench::log)) {
      new LabStack(lab, "database")
          .deploy(
              """
              services:
                db:
                  image: %s
                  volumes: [data:/var/lib/postgresql/data]
              volumes:
                data: {x-size: 256M}
              """
                  .formatted(DatabaseStack.POSTGRES_IMAGE));
      Await.until(
          SETTLE_TIME,
          Duration.ofSeconds(2),
          "PostgreSQL to start",
          () ->
              lab.nodes()
                  .getFirst()
                  .run(
                      "pcctl",
                      "stack",
                      "exec",
                      "database",
                      "db",
                      "sh",
                      "-c",
                      "pg_isready --host=127.0.0.1")
                  .ok());
      cluster.configureBackups(lab.nodes().getFirst());
      log("Waiting " + SETTLE_TIME.toMinutes() + " min for the work of the setup to end.");
      Await.elapse(SETTLE_TIME);
      measure(lab);
      log(lab.nodes().getFirst().run("pcctl", "cluster", "status").text());
    }
  }

  private void measure(RealLab lab) {
    List<RealNode> nodes =
        lab.nodes().stream().filter(node -> node.kind() == NodeKind.NODE).toList();
    for (int round = 1; round <= rounds; round++) {
      log("round " + round + " of " + rounds);
      sampleDuring(nodes, idle, () -> Await.elapse(Duration.ofMinutes(minutes)));
      if (loadMinutes > 0) {
        sampleDuring(nodes, loaded, () -> applyLoad(nodes));
      }
    }
    log("After " + minutes + " min idle\n" + idle.table());
    if (loadMinutes > 0) {
      log("After " + loadMinutes + " min under load\n" + loaded.table());
    }
    log(
        "Budgets: agent 115 MB RSS, 1.5 % CPU with children; manager 145 MB, 2.5 %; both 230 MB PSS; system disk 10 MB per hour.");
  }

  private void applyLoad(List<RealNode> nodes) {
    List<RealNode> managers =
        nodes.stream()
            .filter(node -> DaemonSample.of(node, UNITS.getOrDefault(MANAGER, "")).isPresent())
            .toList();
    new StatusLoad(Duration.ofMinutes(loadMinutes)).run(managers).forEach(IdleBench::log);
  }

  private static void sampleDuring(
      List<RealNode> nodes, ResourceUsageTable usage, Runnable workload) {
    List<Map<String, DaemonSample>> before = nodes.stream().map(IdleBench::samples).toList();
    List<DiskSample> disks = nodes.stream().map(DiskSample::of).toList();
    List<DiskSample> systemDisks = nodes.stream().map(DiskSample::ofSystemDisk).toList();
    long startNanos = System.nanoTime();
    workload.run();
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    for (int index = 0; index < nodes.size(); index++) {
      RealNode node = nodes.get(index);
      add(usage, node, before.get(index), seconds);
      usage.add(node + " whole node", disks.get(index), DiskSample.of(node), seconds);
      usage.add(
          node + " system disk", systemDisks.get(index), DiskSample.ofSystemDisk(node), seconds);
    }
  }

  private static Map<String, DaemonSample> samples(RealNode node) {
    Map<String, DaemonSample> samples = new LinkedHashMap<>();
    UNITS.forEach(
        (name, unit) -> DaemonSample.of(node, unit).ifPresent(sample -> samples.put(name, sample)));
    return samples;
  }

  private static void add(
      ResourceUsageTable usage, RealNode node, Map<String, DaemonSample> before, double seconds) {
    Map<String, DaemonSample> after = samples(node);
    long pss = 0;
    for (Map.Entry<String, DaemonSample> entry : after.entrySet()) {
      String name = node + " " + entry.getKey();
      pss += entry.getValue().pss();
      DaemonSample previous = before.get(entry.getKey());
      if (previous == null || previous.pid() != entry.getValue().pid()) {
        log(name + ": restarted during the round and is not counted");
      } else {
        usage.add(name, previous, entry.getValue(), seconds);
      }
    }
    if (after.size() > 1) {
      usage.add(node + " both", ResourceUsageTable.Quantity.PSS, pss / 1024.0);
    }
  }

  private static Map<String, String> units() {
    Map<String, String> units = new LinkedHashMap<>();
    units.put("agent", "personal-containers-agent.service");
    units.put(MANAGER, "personal-containers-manager.service");
    return units;
  }

  private static void log(String message) {
    System.out.println(message);
  }
}
