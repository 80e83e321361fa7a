package org.personalcontainers.agent.host;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.firewall.UfwConfig;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.doctor.UfwRules;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus.ClockSync;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.transport.disk.IoErrorText;

/** Collects the facts for the host checks. */
public final class HostFactCollector {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String LIVE_RESTORE = "\"live-restore\": true";
  private static final String NFTABLES = "\"firewall-backend\": \"nftables\"";

  /** The subnet that docker_gwbridge usually gets when the node joins the swarm. */
  private static final Subnet DEFAULT_BRIDGE_SUBNET = Subnet.parse("172.18.0.0/16");

  /** A line of ss. Sockets of the kernel, such as those of VXLAN, have no program. */
  private static final Pattern LISTENER =
      Pattern.compile("(?m)^(tcp|udp)(?: +\\S+){3} +\\S+:(\\d+) .*?users:\\(\\(\"([^\"]+)\"");

  private static final Pattern REMOTE_ADDRESS =
      Pattern.compile("(?m)(\\d+(?:\\.\\d+){3})]?:\\d+ *$");

  /** The device, destination and mask in /proc/net/route. */
  private static final Pattern ROUTE =
      Pattern.compile("(?m)^(\\S+)\\t([0-9A-F]{8})(?:\\t\\S+){5}\\t([0-9A-F]{8})");

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final DockerApiClient docker;

  public HostFactCollector(Path root, Path dockerSocket, CommandRunner runner) {
    this.files = new NodeFileSystem(root);
    this.runner = runner;
    this.docker = new DockerApiClient(dockerSocket, TIMEOUT);
  }

  /** Omits the facts that cannot block a bootstrap and take time to collect. */
  public HostFacts collectForJoin(Supplier<SortedSet<VolumeName>> splitBrain) {
    return collect(
        Optional.empty(),
        Optional.empty(),
        glusterClients().map(clients -> new HostFacts.GlusterUsage(clients, splitBrain.get())));
  }

  private Optional<SortedSet<IpAddress>> glusterClients() {
    if (!files.isDirectory("/var/lib/glusterd/vols")) {
      return Optional.empty();
    }
    return output("ss", "-Htn", "state", "established", "sport", "=", ":24007")
        .ifKnown()
        .map(text ->
            REMOTE_ADDRESS
                .matcher(text)
                .results()
                .map(line -> line.group(1))
                .filter(address -> !address.startsWith("127."))
                .map(IpAddress::new)
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  public HostFacts collect() {
    return collect(
        output("timedatectl", "show", "--property=NTPSynchronized", "--value")
            .ifKnown()
            .map(text -> text.equals("yes") ? ClockSync.SYNCHRONIZED : ClockSync.UNSYNCHRONIZED),
        output("glusterfs", "--version")
            .ifKnown()
            .map(text -> text.replaceFirst("(?s)^\\S+ (\\S+).*", "$1")),
        Optional.empty());
  }

  private HostFacts collect(
      Optional<ClockSync> clock,
      Optional<String> glusterVersion,
      Optional<HostFacts.GlusterUsage> glusterUsage) {
    Fact<List<HostFacts.Route>> routes = routes();
    return new HostFacts(
        swarmConflicts(),
        output("ss", "-Hlntup").map(HostFactCollector::listeners),
        routes,
        isUfwBlocking(routes.ifKnown().orElse(List.of())),
        clock,
        glusterVersion,
        glusterUsage,
        // The checks before a bootstrap skip the versions.
        glusterVersion
            .flatMap(_ -> output("restic", "version").ifKnown())
            .map(text -> text.replaceFirst("(?s)^\\S+ (\\S+).*", "$1")));
  }

  private boolean isUfwBlocking(List<HostFacts.Route> routes) {
    Subnet containers =
        routes.stream()
            .filter(route -> route.device().equals(UfwRules.BRIDGE))
            .map(HostFacts.Route::destination)
            .findFirst()
            .orElse(DEFAULT_BRIDGE_SUBNET);
    return new UfwConfig(
            read("/etc/ufw/ufw.conf"), read("/etc/default/ufw"), read("/etc/ufw/user.rules"))
        .blocks(containers);
  }

  /** The file applies from the next restart, and the daemon can also have arguments. */
  private Fact<SortedSet<String>> swarmConflicts() {
    SortedSet<String> options = new TreeSet<>();
    String config = read("/etc/docker/daemon.json").replaceAll("\\s", "");
    Stream.of(LIVE_RESTORE, NFTABLES)
        .filter(option -> config.contains(option.replace(" ", "")))
        .forEach(options::add);
    try {
      JsonNode info = docker.get("/info").orThrow();
      if (info.path("LiveRestoreEnabled").asBoolean()) {
        options.add(LIVE_RESTORE);
      }
      if (info.path("FirewallBackend").path("Driver").asText().startsWith("nftables")) {
        options.add(NFTABLES);
      }
    } catch (IOException e) {
      if (options.isEmpty()) {
        return Fact.unknown(IoErrorText.of(e));
      }
    }
    return Fact.known(options);
  }

  private static List<HostFacts.Listener> listeners(String output) {
    return LISTENER
        .matcher(output)
        .results()
        .map(line -> new HostFacts.Listener(line.group(2) + "/" + line.group(1), line.group(3)))
        .distinct()
        .toList();
  }

  private Fact<List<HostFacts.Route>> routes() {
    try {
      return Fact.known(
          ROUTE
              .matcher(files.readPseudoFile("/proc/net/route"))
              .results()
              .map(HostFactCollector::route)
              .distinct()
              .toList());
    } catch (IOException e) {
      return Fact.unknown(IoErrorText.of(e));
    }
  }

  /** The kernel prints addresses as little-endian numbers on amd64 and arm64. */
  private static HostFacts.Route route(MatchResult line) {
    int address = Integer.parseUnsignedInt(line.group(2), 16);
    int prefix = Integer.bitCount(Integer.parseUnsignedInt(line.group(3), 16));
    String subnet =
        (address & 0xff)
            + "."
            + (address >> 8 & 0xff)
            + "."
            + (address >> 16 & 0xff)
            + "."
            + (address >>> 24)
            + "/"
            + prefix;
    String device = line.group(1);
    return new HostFacts.Route(
        Subnet.parse(subnet), device, device.matches("docker.*|br-[0-9a-f]{12}"));
  }

  private String read(String path) {
    try {
      return files.read(path).orElse("");
    } catch (IOException e) {
      return "";
    }
  }

  private Fact<String> output(String... command) {
    CommandRunner.Result result = runner.run(TIMEOUT, List.of(command));
    return result
        .output()
        .map(out -> Fact.known(out.strip()))
        .orElseGet(() -> Fact.unknown(command[0] + " failed: " + result.error().orElseThrow()));
  }
}
