package org.personalcontainers.agent.doctor;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.personalcontainers.agent.health.NetworkDiagnostics;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.DiagnosticRequest;
import org.personalcontainers.core.doctor.HostChecks;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.CommandRunner.Exited;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;

/**
 * Runs the host checks and the active probes in parallel. Without a {@link DiagnosticRequest} in
 * the body, it checks what the node itself knows about the cluster.
 */
public final class DiagnosticsEndpoint {
  private static final Duration VOLUME_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration DNS_TIMEOUT = Duration.ofSeconds(6);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(22);
  private static final String REGISTRY = "registry-1.docker.io";

  private final NodeName node;
  private final CommandRunner runner;
  private final Sources sources;
  private final VolumeWriteProbe volumes;
  private final HardwareChecks hardware;

  /**
   * The other parts of the agent.
   *
   * @param member whether the node belongs to a cluster
   * @param network probes the connections to the other nodes
   */
  public record Sources(
      Supplier<NodeStatus> status,
      Supplier<HostFacts> facts,
      Supplier<Boolean> member,
      Supplier<NetworkDiagnostics> network) {}

  public DiagnosticsEndpoint(NodeName node, Path root, CommandRunner runner, Sources sources) {
    this.node = node;
    this.runner = runner;
    this.sources = sources;
    this.hardware = new HardwareChecks(node, root);
    this.volumes = new VolumeWriteProbe(node, root, runner, VOLUME_TIMEOUT);
  }

  public AgentRoute route() {
    return AgentRoute.of(
        AgentEndpoints.RUN_DIAGNOSTICS,
        request -> {
          Optional<DiagnosticRequest> expected =
              request.body().length == 0
                  ? Optional.empty()
                  : Optional.of(request.body(AgentEndpoints.RUN_DIAGNOSTICS));
          return new DiagnosticReport(List.of(node), run(expected));
        });
  }

  private List<DiagnosticResult> run(Optional<DiagnosticRequest> request) {
    NodeStatus status = sources.status().get();
    boolean member = sources.member().get();
    DiagnosticRequest expected = request.orElseGet(() -> DiagnosticRequest.withoutSpec(status));
    List<CompletableFuture<List<DiagnosticResult>>> probes = new ArrayList<>();
    probes.add(
        start(
            "host",
            () -> new HostChecks(status, sources.facts().get(), expected, member).evaluate()));
    probes.add(start("hardware", () -> List.of(hardware.pageSize(), hardware.sdCard(status))));
    probes.add(start("dns", () -> List.of(resolveRegistry())));
    // With another address, these fail too, and their remedies would mislead.
    if (member && HostChecks.changedAddress(status).isEmpty()) {
      probes.add(start("ports", sources.network().get()::ports));
      probes.add(start("overlay", sources.network().get()::overlay));
      expected
          .mounts()
          .forEach(mount -> probes.add(probeVolume(status, mount).thenApply(List::of)));
    }
    return probes.stream().flatMap(probe -> probe.join().stream()).toList();
  }

  private CompletableFuture<List<DiagnosticResult>> start(
      String name, Supplier<List<DiagnosticResult>> probe) {
    DiagnosticCheck check = DiagnosticCheck.on(node, name);
    String remedy = "Check the load of the node, and run the command again.";
    return CompletableFuture.supplyAsync(probe, Thread::startVirtualThread)
        .completeOnTimeout(
            List.of(check.warning("The checks did not finish in time.", remedy)),
            PROBE_TIMEOUT.toSeconds(),
            TimeUnit.SECONDS);
  }

  /** Writes only to a mount that the agent has observed, whatever the client requests. */
  private CompletableFuture<DiagnosticResult> probeVolume(NodeStatus status, HostPath mount) {
    DiagnosticCheck check = DiagnosticCheck.on(node, "volume");
    String remedy = "To see why, run: pcctl volume ls";
    return switch (status.mounts().map(mounts -> mounts.containsKey(mount))) {
      case Fact.Known<Boolean>(Boolean mounted) when mounted -> volumes.start(mount);
      case Fact.Known<Boolean> _ ->
          CompletableFuture.completedFuture(check.failed(mount + " is not mounted.", remedy));
      case Fact.Unknown<Boolean>(String reason) ->
          CompletableFuture.completedFuture(
              check.warning("Cannot check " + mount + ": " + reason + ".", remedy));
    };
  }

  /** Uses getent, because a lookup in the JVM is cached and has no timeout. */
  private DiagnosticResult resolveRegistry() {
    DiagnosticCheck check = DiagnosticCheck.on(node, "dns");
    return runner.run(DNS_TIMEOUT, List.of("getent", "ahosts", REGISTRY)).succeeded()
        ? check.passed("The name " + REGISTRY + " resolves.")
        : check.warning(
            "The name "
                + REGISTRY
                + " does not resolve, so images cannot be pulled from Docker Hub.",
            "Check the name servers in /etc/resolv.conf. Ignore this if the cluster has no internet access.");
  }

  /**
   * Writes, reads and deletes a file on a volume. A child process does that, because a thread that
   * hangs in a mount would keep the agent from exiting. Thread-safe.
   */
  static final class VolumeWriteProbe {
    /** Containers can write to the directory, so the script follows no symbolic link. */
    private static final String SCRIPT =
        """
        trap 'rm -f "$1"' EXIT
        rm -f "$1" && dd of="$1" conv=excl,fsync status=none && dd if="$1" iflag=nofollow count=1 status=none
        """;

    /** A probe outlives its request, so that it deletes its file when a stalled mount recovers. */
    private static final Duration LIFETIME = Duration.ofHours(1);

    private final NodeName node;
    private final Path root;
    private final CommandRunner runner;
    private final Duration timeout;
    private final Map<HostPath, CompletableFuture<Optional<String>>> running =
        new ConcurrentHashMap<>();

    VolumeWriteProbe(NodeName node, Path root, CommandRunner runner, Duration timeout) {
      this.node = node;
      this.root = root;
      this.runner = runner;
      this.timeout = timeout;
    }

    /** Starts no second process while one hangs in the same mount. */
    CompletableFuture<DiagnosticResult> start(HostPath mount) {
      DiagnosticCheck check = DiagnosticCheck.on(node, "volume");
      return running
          .compute(
              mount,
              (_, previous) ->
                  previous != null && !previous.isDone()
                      ? previous
                      : CompletableFuture.supplyAsync(
                          () -> findError(mount), Thread::startVirtualThread))
          .copy()
          .completeOnTimeout(
              Optional.of("no response within " + timeout.toSeconds() + "s"),
              timeout.toMillis(),
              TimeUnit.MILLISECONDS)
          .thenApply(error ->
              error.isEmpty()
                  ? check.passed("A file in " + mount + " can be written and read.")
                  : check.failed(
                      "Cannot write and read a file in " + mount + ": " + error.get() + ".",
                      "Check the free space, and that most bricks are online: pcctl volume ls"));
    }

    private Optional<String> findError(HostPath mount) {
      Path file = root.resolve(mount.value().substring(1)).resolve(".pcctl-doctor-" + node);
      String content = UUID.randomUUID().toString();
      return switch (runner.run(
          LIFETIME, List.of("sh", "-c", SCRIPT, "sh", file.toString()), content)) {
        case Exited(int code, String out, String _) when code == 0 ->
            out.equals(content)
                ? Optional.empty()
                : Optional.of(
                    "reading the test file returned different data than was written to it");
        case Exited exited -> Optional.of(exited.stderr().strip().replaceFirst("(?s).*: ", ""));
        case CommandRunner.Failed failed -> Optional.of(failed.reason());
      };
    }
  }
}
