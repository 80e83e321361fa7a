package org.personalcontainers.agent.health;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.diagnostic.DiagnosticResult.Outcome;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.NodeName;

/** The network probes of {@code pcctl cluster doctor}. They need no manager. */
public record NetworkDiagnostics(
    NodeName self, NetworkMonitor monitor, Path dockerSocket, CommandRunner runner) {
  private static final Duration DOCKER_TIMEOUT = Duration.ofSeconds(3);

  /** Probes every required port of every other node. Takes up to five seconds. */
  public List<DiagnosticResult> ports() {
    return interpret(monitor.probe(monitor.peers()));
  }

  /** Tests a large packet and a service name on an overlay network. Takes up to ten seconds. */
  public List<DiagnosticResult> overlay() {
    DockerApiClient docker = new DockerApiClient(dockerSocket, DOCKER_TIMEOUT);
    return new OverlayDiagnostics(self, docker, runner, monitor::nameOf).run();
  }

  List<DiagnosticResult> interpret(Map<NodeName, PortProber.Result> probes) {
    if (probes.isEmpty()) {
      return List.of(result(Outcome.SKIPPED, self + " knows no other nodes.", Optional.empty()));
    }
    List<DiagnosticResult> results = new ArrayList<>();
    probes.forEach((peer, probe) -> problem(peer, probe).ifPresent(results::add));
    if (results.isEmpty()) {
      String message = "The required ports of all other nodes are reachable.";
      results.add(result(Outcome.PASSED, message, Optional.empty()));
    }
    return results;
  }

  private Optional<DiagnosticResult> problem(NodeName peer, PortProber.Result probe) {
    if (probe.open().isEmpty()) {
      return failed(
          "%s cannot reach any port of %s.".formatted(self, peer),
          "Check the power, the network and the firewall of " + peer + ".");
    }
    if (!probe.blocked().isEmpty()) {
      List<ClusterPort> blocked = probe.blocked();
      return failed(
          "%s cannot reach %s on %s."
              .formatted(
                  self,
                  blocked.stream().map(ClusterPort::toString).collect(Collectors.joining(", ")),
                  peer),
          "Allow %s between all nodes, in their firewalls and in any router or cloud firewall."
              .formatted(
                  blocked.stream()
                      .map(ClusterPort::firewallRule)
                      .distinct()
                      .collect(Collectors.joining(", "))));
    }
    if (probe.listening().isEmpty()) {
      return failed(
          "The agent on %s refuses connections from %s.".formatted(peer, self),
          "Run on " + peer + ": sudo systemctl restart personal-containers-agent");
    }
    return Optional.empty();
  }

  private Optional<DiagnosticResult> failed(String message, String remedy) {
    return Optional.of(result(Outcome.FAILED, message, Optional.of(remedy)));
  }

  private DiagnosticResult result(Outcome outcome, String message, Optional<String> remedy) {
    return new DiagnosticResult("ports", Optional.of(self), outcome, message, remedy);
  }
}
