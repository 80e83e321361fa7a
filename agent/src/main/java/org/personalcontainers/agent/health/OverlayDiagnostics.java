package org.personalcontainers.agent.health;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.health.OverlayProbeMain.Delivery;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.diagnostic.DiagnosticResult.Outcome;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.NodeName;

/**
 * Runs {@link OverlayProbeMain} in the network namespace of a local container.
 *
 * @param nodeName returns the name of the node that has an address
 */
record OverlayDiagnostics(
    NodeName self, DockerApiClient docker, CommandRunner runner, UnaryOperator<String> nodeName) {
  private static final String PACKETS = "overlay";
  private static final String NAMES = "service-dns";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_NETWORKS = 10;

  /** More than one, because a container can have its own firewall, or have just stopped. */
  private static final int TASKS_PER_NODE = 3;

  /** A task on another node. */
  record Task(String service, String address) {}

  /** A local container on an overlay network, and the tasks on each other node in that network. */
  record Target(
      String network, String container, String address, SortedMap<String, List<Task>> tasks) {
    Task firstTask() {
      return tasks.firstEntry().getValue().getFirst();
    }

    /** Includes the network, because Docker otherwise answers for any one that both share. */
    String dnsName() {
      return "tasks." + firstTask().service() + "." + network;
    }
  }

  List<DiagnosticResult> run() {
    try {
      Optional<Target> target = findTarget();
      return target.isPresent()
          ? interpret(target.get(), probe(target.get()))
          : skipped("No container shares an overlay network with another node.");
    } catch (IOException e) {
      return skipped("The overlay network cannot be tested on " + self + ": " + e.getMessage());
    }
  }

  /** Selects the network that reaches the most nodes. Docker answers without a swarm leader. */
  private Optional<Target> findTarget() throws IOException {
    Map<String, String> containers = new HashMap<>();
    docker
        .forEach(
            "/containers/json",
            container -> {
              for (JsonNode network : container.at("/NetworkSettings/Networks")) {
                containers.put(network.path("NetworkID").asText(), container.path("Id").asText());
              }
            })
        .orThrow();
    containers.remove("");
    List<Target> targets = new ArrayList<>();
    for (String id : containers.keySet().stream().sorted().limit(MAX_NETWORKS).toList()) {
      JsonNode network = docker.get("/networks/" + id + "?verbose=true").orThrow();
      target(network, containers.getOrDefault(id, "")).ifPresent(targets::add);
    }
    return targets.stream().max(Comparator.comparingInt(target -> target.tasks().size()));
  }

  Optional<Target> target(JsonNode network, String container) {
    String address = network.path("Containers").path(container).path("IPv4Address").asText();
    if (!network.path("Driver").asText().equals("overlay")
        || network.path("Ingress").asBoolean()
        || address.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, List<Task>> tasks = new TreeMap<>();
    for (Map.Entry<String, JsonNode> service : network.path("Services").properties()) {
      for (JsonNode task : service.getValue().path("Tasks")) {
        String host = task.path("Info").path("Host IP").asText();
        String node = host.isEmpty() ? self.value() : nodeName.apply(host);
        if (!service.getKey().isEmpty()
            && !node.equals(self.value())
            && tasks.getOrDefault(node, List.of()).size() < TASKS_PER_NODE) {
          tasks
              .computeIfAbsent(node, _ -> new ArrayList<>())
              .add(new Task(service.getKey(), task.path("EndpointIP").asText()));
        }
      }
    }
    String name = network.path("Name").asText();
    return Optional.of(new Target(name, container, address.replaceFirst("/.*", ""), tasks))
        .filter(_ -> !tasks.isEmpty());
  }

  /** Uses a transient unit, because the agent's own unit cannot enter namespaces. */
  private String probe(Target target) throws IOException {
    JsonNode container = docker.get("/containers/" + target.container() + "/json").orThrow();
    List<String> argv = new ArrayList<>();
    argv.addAll(List.of("systemd-run", "--quiet", "--pipe", "--wait", "--collect"));
    argv.add("--description=Personal Containers overlay network probe");
    argv.add("--property=RuntimeMaxSec=" + TIMEOUT.toSeconds());
    argv.addAll(List.of("nsenter", "--setuid=65534", "--setgid=65534"));
    argv.add("--net=" + container.at("/NetworkSettings/SandboxKey").asText());
    argv.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    argv.addAll(List.of("-Xmx16m", "-XX:+UseSerialGC", "-Xint", "-XX:-UsePerfData"));
    argv.addAll(List.of("-cp", System.getProperty("java.class.path")));
    argv.addAll(List.of(OverlayProbeMain.class.getName(), target.address(), target.dnsName()));
    target.tasks().values().forEach(tasks -> tasks.forEach(task -> argv.add(task.address())));
    return switch (runner.run(TIMEOUT, argv)) {
      case CommandRunner.Exited exited when exited.exitCode() == 0 -> exited.stdout();
      case CommandRunner.Exited exited ->
          throw new IOException(exited.stderr().lines().findFirst().orElse("the probe failed"));
      case CommandRunner.Failed failed -> throw new IOException(failed.reason());
    };
  }

  List<DiagnosticResult> interpret(Target target, String output) {
    Map<String, String> values = new HashMap<>();
    output.lines().map(line -> line.split(" ", 2)).forEach(f -> values.put(f[0], f[f.length - 1]));
    SortedMap<Delivery, List<String>> nodes = new TreeMap<>();
    target
        .tasks()
        .forEach((node, tasks) -> {
          Delivery best =
              tasks.stream()
                  .map(task -> Delivery.valueOf(values.getOrDefault(task.address(), "NONE")))
                  .max(Comparator.naturalOrder())
                  .orElseThrow();
          nodes.computeIfAbsent(best, _ -> new ArrayList<>()).add(node);
        });
    List<DiagnosticResult> results = new ArrayList<>();
    String mtu = values.getOrDefault("mtu", "?");
    nodes.forEach((delivery, names) -> results.add(packets(target, delivery, names, mtu)));
    results.add(names(target, List.of(values.getOrDefault("dns", "").split(",", -1))));
    return results;
  }

  private DiagnosticResult packets(
      Target target, Delivery delivery, List<String> nodes, String mtu) {
    String path =
        "from %s to %s on the network \"%s\""
            .formatted(self, String.join(", ", nodes), target.network());
    return switch (delivery) {
      case ALL ->
          result(
              PACKETS,
              Outcome.PASSED,
              "Packets of %s bytes reach other nodes on the network \"%s\"."
                  .formatted(mtu, target.network()));
      case SMALL_ONLY ->
          failed(
              PACKETS,
              "Small packets pass " + path + ", but packets of " + mtu + " bytes are lost.",
              "The network between the nodes has a lower MTU than their interfaces. Set the"
                  + " interfaces to the correct MTU, and allow IP fragments between the nodes.");
      case NONE ->
          failed(
              PACKETS,
              "No packets pass " + path + ".",
              "Check that the nodes are running. Allow %s between them, and the IP protocol ESP if"
                      .formatted(ClusterPort.VXLAN.firewallRule())
                  + " the network is encrypted.");
    };
  }

  private DiagnosticResult names(Target target, List<String> addresses) {
    String name = "The name " + target.dnsName();
    String task = "a task on %s in containers on %s.".formatted(target.tasks().firstKey(), self);
    return addresses.contains(target.firstTask().address())
        ? result(NAMES, Outcome.PASSED, "Service names resolve to tasks on other nodes.")
        : failed(
            NAMES,
            name + " does not resolve to " + task,
            "Allow TCP and UDP port 7946 between the nodes. If they are open, run on %s: sudo"
                    .formatted(self)
                + " systemctl restart docker");
  }

  private List<DiagnosticResult> skipped(String reason) {
    return List.of(
        result(PACKETS, Outcome.SKIPPED, reason), result(NAMES, Outcome.SKIPPED, reason));
  }

  private DiagnosticResult result(String check, Outcome outcome, String message) {
    return new DiagnosticResult(check, Optional.of(self), outcome, message, Optional.empty());
  }

  private DiagnosticResult failed(String check, String message, String remedy) {
    return new DiagnosticResult(
        check, Optional.of(self), Outcome.FAILED, message, Optional.of(remedy));
  }
}
