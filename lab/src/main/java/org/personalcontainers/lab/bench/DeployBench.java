package org.personalcontainers.lab.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.personalcontainers.lab.cluster.AvailabilityProbe;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.cluster.ProbeConnection;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the overhead of {@code pcctl stack deploy} and of the ingress. */
@Command(
    name = "deploy",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the deployment of a three-container stack with `pcctl stack deploy` and with"
          + " `docker",
      "stack deploy`, an unchanged redeployment, throughput with and without Traefik, and failed",
      "requests during an update and during a node failure."
    },
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab bench deploy",
      "  ./pcctl lab bench deploy --lab mine --rounds 10",
      "  ./pcctl lab bench deploy --lab mine --only failure"
    })
public final class DeployBench implements Callable<Integer> {
  private static final Duration LOAD_DURATION = Duration.ofSeconds(10);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(45);

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Number of rounds (default: ${DEFAULT-VALUE}).")
  private int rounds = 5;

  @Option(
      names = "--lab",
      paramLabel = "NAME",
      description = "Use this running lab instead of a temporary cluster.")
  private Optional<LabName> existingLab = Optional.empty();

  @Option(
      names = "--only",
      paramLabel = "PART",
      description = "Run only this part: ${COMPLETION-CANDIDATES}.")
  private Set<Part> parts = EnumSet.allOf(Part.class);

  /** A part that can be run separately. */
  enum Part {
    DEPLOY,
    LOAD,
    UPDATE,
    FAILURE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Override
  public Integer call() {
    if (rounds < 1) {
      throw new LabException.InvalidRequestException(
          "invalid value " + rounds + " for --rounds: must be at least 1");
    }
    BenchCluster.measure(existingLab, DeployBench::log, this::measure);
    return 0;
  }

  private void measure(RealLab lab) {
    LabIngress ingress = new LabIngress(lab);
    ingress.load(DeployBench::log);
    RealNode node = lab.nodes().getFirst();
    DeployComparison comparison = new DeployComparison(node);
    runIfSelected(Part.DEPLOY, () -> deploy(comparison));
    ingress.deploy(node, "--replicas", "3");
    lab.nodes().forEach(ingress::awaitServing);
    runIfSelected(Part.LOAD, () -> load(node, comparison));
    runIfSelected(Part.UPDATE, () -> update(lab, ingress));
    runIfSelected(Part.FAILURE, () -> nodeFailure(lab, ingress));
  }

  private void runIfSelected(Part part, Runnable measurement) {
    if (parts.contains(part)) {
      measurement.run();
    }
  }

  private void deploy(DeployComparison comparison) {
    log(
        ResultTables.table(
            "Milliseconds until three containers are running",
            comparison.measureFirstDeploy(rounds)));
    log("Target: ratio 1.1.");
    log(ResultTables.table("Milliseconds, unchanged", comparison.measureUnchangedDeploy(rounds)));
    log("Budget: ratio 3.");
  }

  /**
   * Traefik balances over all three containers. The direct requests go to a host port of one node.
   */
  private void load(RealNode node, DeployComparison comparison) {
    comparison.deployOnHostPort(node);
    List<Double> ratios = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      HttpLoadResult direct = HttpLoadResult.of(() -> direct(node), "/version", LOAD_DURATION);
      HttpLoadResult proxied = HttpLoadResult.of(() -> viaIngress(node), "/version", LOAD_DURATION);
      log("Direct: " + direct.describe() + "; through Traefik: " + proxied.describe());
      ratios.add(proxied.perSecond() / direct.perSecond());
    }
    comparison.removePcctlStack();
    Timings throughputRatios = new Timings("shares", ratios);
    log(
        String.format(
            Locale.ROOT,
            "Through Traefik with TLS: %.2f of the direct throughput (%.2f to %.2f)",
            throughputRatios.median(),
            throughputRatios.min(),
            throughputRatios.max()));
  }

  private static ProbeConnection direct(RealNode node) throws IOException {
    return ProbeConnection.plain(node.address(), DeployComparison.PORT, "localhost");
  }

  private static ProbeConnection viaIngress(RealNode node) throws IOException {
    return ProbeConnection.tls(node.address(), 443, LabIngress.DOMAIN);
  }

  private void update(RealLab lab, LabIngress ingress) {
    for (int round = 0; round < rounds; round++) {
      List<AvailabilityProbe> probes = startProbes(lab.nodes());
      ingress.deployApp(lab.nodes().getFirst(), "--replicas", "3", "--env", "ROUND=" + round);
      probes.forEach(probe -> log("During an update: " + probe.stop()));
    }
    log("Target: no failed requests.");
  }

  /** Redeploys in each round, because tasks that moved off a failed node do not move back. */
  private void nodeFailure(RealLab lab, LabIngress ingress) {
    RealNode victim = lab.nodes().getLast();
    for (int round = 0; round < rounds; round++) {
      ingress.deployApp(lab.nodes().getFirst(), "--replicas", "3", "--env", "FAILURE=" + round);
      List<AvailabilityProbe> probes =
          startProbes(
              lab.nodes().stream().filter(node -> !node.name().equals(victim.name())).toList());
      Await.elapse(Duration.ofSeconds(2));
      lab.kill(List.of(victim.name()));
      Await.elapse(AFTER_FAILURE);
      probes.forEach(probe -> log("During the failure of " + victim + ": " + probe.stop()));
      lab.boot(victim.name(), BrickDiskState.ATTACHED);
      ingress.awaitServing(victim);
    }
    log("Target: less than 5 s without a response.");
  }

  private static List<AvailabilityProbe> startProbes(List<RealNode> nodes) {
    return nodes.stream()
        .map(node -> AvailabilityProbe.start(node, LabIngress.DOMAIN, "/version"))
        .toList();
  }

  private static void log(String message) {
    System.out.println(message);
  }
}
