package org.personalcontainers.lab.drill.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.lab.cluster.AvailabilityProbe;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.HealthProbe;
import org.personalcontainers.lab.real.RealNode;

/**
 * Applies the load of {@link BusyHourDrill}, HTTPS requests and writes to the volume. The cluster
 * must report no finding other than advice.
 */
public final class HealthyLoadDrill implements Drill {
  private static final Duration DURATION = Duration.ofMinutes(15);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  @Override
  public String name() {
    return "healthy-load";
  }

  @Override
  public String description() {
    return "keep a healthy cluster busy for 15 minutes; cluster status must show no finding";
  }

  @Override
  public void run(DrillContext context) {
    List<RealNode> nodes = context.nodes();
    RealNode first = nodes.getFirst();
    LabIngress ingress = new LabIngress(context.lab());
    ingress.loadIfMissing(context::log);
    ingress.deploy(first, "--replicas", "2", "--health", "/healthz");
    ingress.awaitServing(first);
    context.await(
        Duration.ofMinutes(2), "a healthy cluster", () -> HealthProbe.run(first).isHealthy());
    long lastEvent = context.events(0).last();

    List<String> problems = new ArrayList<>();
    AvailabilityProbe requests = AvailabilityProbe.start(first, LabIngress.DOMAIN, "/version");
    CounterWriter writer = CounterWriter.ofFiles(nodes.getLast());
    try {
      nodes.forEach(BusyHourDrill::startLoad);
      problems.addAll(pollStatus(context));
      nodes.forEach(node -> BusyHourDrill.verify(context, node));
    } finally {
      writer.stop();
      context.log(requests.stop().toString());
      nodes.forEach(BusyHourDrill::stopLoad);
    }
    context.log(writer.assertNoneLost());
    context.events(lastEvent).events().stream()
        .filter(HealthyLoadDrill::isFinding)
        .forEach(event -> problems.add("event: " + event.message()));
    context.check(
        problems.isEmpty(), "a healthy cluster had findings:\n" + String.join("\n", problems));
  }

  private static boolean isFinding(ClusterEvent event) {
    return event.type() == EventType.FINDING_OPENED
        && event.severity() != ClusterEvent.Severity.INFO;
  }

  /** Asks each node in turn, and returns the distinct results that were not healthy. */
  private static List<String> pollStatus(DrillContext context) {
    List<RealNode> nodes = context.nodes();
    List<String> problems = new ArrayList<>();
    Duration duration = context.fullOrShort(DURATION, Duration.ofMinutes(3));
    long startNanos = System.nanoTime();
    double slowest = 0;
    int count = 0;
    while (DrillContext.secondsSince(startNanos) < duration.toSeconds()) {
      RealNode node = nodes.get(count++ % nodes.size());
      HealthProbe probe = HealthProbe.run(node);
      slowest = Math.max(slowest, probe.seconds());
      if (!probe.isHealthy()) {
        context.log(
            "  %d s, %s: %s"
                .formatted(
                    Math.round(DrillContext.secondsSince(startNanos)), node, probe.summary()));
        probe.problems().forEach(finding -> context.log("    " + finding.message()));
        problems.add(probe.summary());
      }
      context.sleep(POLL_INTERVAL);
    }
    context.log(
        "%d of %d status calls were not healthy; the slowest took %d s"
            .formatted(problems.size(), count, Math.round(slowest)));
    return problems.stream().distinct().toList();
  }
}
