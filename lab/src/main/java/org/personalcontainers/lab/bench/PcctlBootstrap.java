package org.personalcontainers.lab.bench;

import static java.util.stream.Collectors.joining;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.api.control.TraceEvents;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** Runs {@code pcctl cluster bootstrap} on the first node while all agents are idle. */
record PcctlBootstrap() implements BootstrapMethod {
  private static final String FILE = "/root/cluster.yml";
  private static final String TRACE = "/root/trace.json";
  private static final JsonCodec<TraceEvents> EVENTS = JsonCodec.large(TraceEvents.class);

  /** Checked on each manager, because every Raft member knows the size of the group. */
  private static final String HAS_THREE_RAFT_MEMBERS =
      """
      curl -sf --unix-socket /run/personal-containers/manager.sock http://manager/metrics \
        | grep -qx 'personal_containers_manager_raft_members 3.0'
      """;

  @Override
  public String name() {
    return "bootstrap";
  }

  @Override
  public void awaitReady(RealLab lab) {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    lab.nodes()
        .getFirst()
        .output("sh", "-c", "printf '%s' \"$1\" > " + FILE, "sh", clusterYaml(lab.nodes()));
    bootstrapper.awaitJoinRequests();
  }

  @Override
  public String extraCheck() {
    return HAS_THREE_RAFT_MEMBERS;
  }

  @Override
  public BootstrapRun run(RealLab lab) {
    RealNode first = lab.nodes().getFirst();
    long startedAt = System.nanoTime();
    first.outputWithin(
        Duration.ofMinutes(3),
        "pcctl",
        "cluster",
        "bootstrap",
        "--yes",
        "--file",
        FILE,
        "--trace",
        TRACE);
    double elapsed = (System.nanoTime() - startedAt) / 1e6;
    return new BootstrapRun(elapsed, parseSteps(first.output("cat", TRACE)));
  }

  private static List<TimedStep> parseSteps(String trace) {
    return EVENTS.read(trace.getBytes(StandardCharsets.UTF_8)).traceEvents().stream()
        .filter(TraceEvents.Event::isSpan)
        .map(PcctlBootstrap::toStep)
        .toList();
  }

  private static TimedStep toStep(TraceEvents.Event event) {
    double start = event.ts() / 1000.0;
    return new TimedStep(event.cat() + ": " + event.name(), start, start + event.dur() / 1000.0);
  }

  /** Returns a cluster.yml for the same cluster that the reference script creates. */
  static String clusterYaml(List<RealNode> nodes) {
    String lan = nodes.getFirst().address().replaceFirst("[0-9]+$", "");
    return """
    cluster: home
    nodes:
    %1$s
    networks:
      proxy_traefik: {driver: overlay, subnet: 172.20.20.0/24, attachable: true}
      lan: {driver: macvlan, subnet: %2$s0/24, gateway: %2$s1, parent: eth0, pool: %2$s208/28}
    """
        .formatted(nodes.stream().map(PcctlBootstrap::nodeEntry).collect(joining("\n")), lan);
  }

  private static String nodeEntry(RealNode node) {
    String labels = node.name().value().equals("pi2") ? ", labels: {media: \"true\"}" : "";
    return "  " + node.name() + ": {address: " + node.address() + labels + "}";
  }
}
