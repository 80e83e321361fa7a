package org.personalcontainers.lab.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.JoinKeyList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.transport.disk.FileTrees;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Bootstraps a cluster of simulated agents at each size, and measures the leader. */
@Command(
    name = "scale",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the memory, CPU time and status latency of one leader with simulated agents",
      "and five services per node. Needs root, but no Docker."
    })
public final class ScaleBench implements Callable<Integer> {
  static final int SERVICES_PER_NODE = 5;
  static final int SERVICES_PER_STACK = 10;
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration CONVERGENCE_TIMEOUT = Duration.ofMinutes(20);
  private static final int REQUESTS = 20;
  private static final int MAX_BOOTSTRAP_NODES = 50;

  @Option(
      names = "--nodes",
      split = ",",
      defaultValue = "10,50,200",
      paramLabel = "N",
      description = "Cluster sizes, from 3 to 250 (default: ${DEFAULT-VALUE}).")
  private List<Integer> sizes = new ArrayList<>();

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Idle seconds at each size (default: ${DEFAULT-VALUE}).")
  private int seconds = 120;

  @Option(
      names = "--jvm-flag",
      paramLabel = "FLAG",
      description = "An additional JVM flag for the leader. Can be repeated.")
  private List<String> flags = new ArrayList<>();

  private final long startNanos = System.nanoTime();

  @Override
  public Integer call() throws IOException {
    if (seconds < 1 || sizes.stream().anyMatch(size -> size < 3 || size > 250)) {
      throw new LabException.InvalidRequestException(
          "--nodes must be from 3 to 250, and --seconds must be at least 1");
    }

    List<String> table =
        new ArrayList<>(
            List.of(
                "NODES  SERVICES  RSS MB  LIVE HEAP MB  IDLE CPU %  STATUS MS: MEDIAN     MAX     CPU  HEALTH"));
    try {
      for (int size : new TreeSet<>(sizes)) {
        table.add(run(size));
        log(table.getLast());
      }
    } finally {
      table.forEach(System.out::println);
    }
    return 0;
  }

  private String run(int size) throws IOException {
    Path root = Files.createTempDirectory("pc-scale");
    Path sockets = root.resolve("run/personal-containers");
    try (SimulatedAgents agents = new SimulatedAgents();
        LeaderProcess leader = new LeaderProcess(root, flags);
        BoundedHttpClient client =
            BoundedHttpClient.unix(sockets.resolve("manager.sock"), 8 << 20)) {
      String yaml =
          agents.prepareBootstrap(
              sockets.resolve("agent.sock"), Math.min(size, MAX_BOOTSTRAP_NODES));
      log("the manager has started with a live heap of " + (leader.liveHeapBytes() >> 20) + " MB");
      client.send(
          ClusterApi.BOOTSTRAP.call(
              new BootstrapMessages.Request(Optional.of(yaml), Optional.empty())),
          TIMEOUT);
      awaitConvergence(client);
      if (size > MAX_BOOTSTRAP_NODES) {
        join(agents, client, size - MAX_BOOTSTRAP_NODES);
      }
      for (int i = 0; i * SERVICES_PER_STACK < size * SERVICES_PER_NODE; i++) {
        deploy(client, new StackName("stack" + i));
      }
      awaitConvergence(client);
      return measure(leader, client);
    } catch (IOException | UncheckedIOException e) {
      List<String> lines = Files.readAllLines(root.resolve("log"));
      throw new LabException(
          e.getMessage()
              + "; the leader's log ends with:\n"
              + String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size())),
          e);
    } finally {
      FileTrees.delete(root);
    }
  }

  private void join(SimulatedAgents agents, BoundedHttpClient client, int count)
      throws IOException {
    var request = new JoinKeyList.CreateRequest(Optional.empty(), Optional.of(count));
    JoinKey key =
        JoinKey.parse(client.send(ClusterApi.CREATE_JOIN_KEY.call(request), TIMEOUT).key());
    for (int joined = 1; joined <= count; joined++) {
      agents.join(client, key);
      if (joined % 10 == 0) {
        log(joined + " more nodes have joined");
      }
    }
    awaitConvergence(client);
  }

  private static void deploy(BoundedHttpClient client, StackName stack) throws IOException {
    String compose =
        IntStream.range(0, SERVICES_PER_STACK)
            .mapToObj(i -> "  service%d: {image: \"example/%s-%d:1.0\"}\n".formatted(i, stack, i))
            .collect(Collectors.joining("", "services:\n", ""));
    client.send(
        WorkloadApi.DEPLOY_STACK
            .call(new DeployStackRequest("compose.yml", compose, new TreeMap<>(), false))
            .with(ApiParameters.STACK, stack),
        TIMEOUT);
  }

  private void awaitConvergence(BoundedHttpClient client) throws IOException {
    long deadline = System.nanoTime() + CONVERGENCE_TIMEOUT.toNanos();
    while (System.nanoTime() < deadline) {
      Await.elapse(Duration.ofSeconds(5));
      ClientResponse response = client.call(MonitoringApi.GET_STATUS.call(), TIMEOUT);
      if (response.status() != 503) {
        ClusterStatus status = decode(response);
        log(
            "%s: %d nodes, %d steps, %d waiting %s"
                .formatted(
                    status.state(),
                    status.nodes().size(),
                    status.next().size(),
                    status.waiting().size(),
                    status.waiting().stream().limit(1).map(PlanResponse.Wait::text).toList()));
        if (status.state() == ClusterStatus.State.CONVERGED) {
          return;
        }
      }
    }
    throw new IOException("the cluster has not converged");
  }

  private static ClusterStatus decode(ClientResponse response) throws IOException {
    return JsonCodec.large(ClusterStatus.class).read(response.orThrow().body());
  }

  private String measure(LeaderProcess leader, BoundedHttpClient client) throws IOException {
    // The health checks of the deployments continue after the plan is empty.
    Await.elapse(Duration.ofSeconds(seconds).dividedBy(4));
    long before = leader.cpuMillis();
    Await.elapse(Duration.ofSeconds(seconds));
    double idlePercent = (leader.cpuMillis() - before) / (seconds * 10.0);
    long rss = leader.rssKilobytes();
    long heap = leader.liveHeapBytes();
    List<Double> latencies = new ArrayList<>();
    before = leader.cpuMillis();
    for (int i = 0; i < REQUESTS; i++) {
      long start = System.nanoTime();
      client.call(MonitoringApi.GET_STATUS.call(), TIMEOUT).orThrow();
      latencies.add((System.nanoTime() - start) / 1e6);
    }
    long requestCpu = (leader.cpuMillis() - before) / REQUESTS;
    Timings latency = new Timings("status", latencies);
    ClusterStatus status = decode(client.call(MonitoringApi.GET_STATUS.call(), TIMEOUT));
    status.health().findings().stream()
        .filter(it -> it.severity() != Severity.INFO)
        .limit(3)
        .forEach(it -> log(it.message()));
    return String.format(
        Locale.ROOT,
        "%5d%10d%8d%14d%12.1f%19.0f%8.0f%8d  %s",
        status.nodes().size(),
        Math.ceilDiv(status.nodes().size() * SERVICES_PER_NODE, SERVICES_PER_STACK)
            * SERVICES_PER_STACK,
        rss >> 10,
        heap >> 20,
        idlePercent,
        latency.median(),
        latency.max(),
        requestCpu,
        status.health().health());
  }

  private void log(String message) {
    System.out.printf(
        "%4d s  %s%n", Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), message);
  }
}
