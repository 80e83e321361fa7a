package org.personalcontainers.core.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Checks the configuration of one machine. On a machine that has not joined, a check fails only if
 * the bootstrap would fail.
 *
 * @param member whether the node belongs to a cluster
 */
public record HostChecks(
    NodeStatus status, HostFacts facts, DiagnosticRequest expected, boolean member) {
  /** The checks that report what an adoption takes over. */
  public static final Set<String> LEFTOVER_CHECKS = Set.of("leftover-swarm", "leftover-gluster");

  /** The check that has a result only if the node's address has changed. */
  public static final String ADDRESS_CHECK = "address";

  private static final int OLDEST_DOCKER = 25;

  /** From the issue trackers: moby 50129, 51341 and 51614. */
  private static final Map<String, String> DOCKER_PROBLEMS =
      Map.of(
          "25.0.13", "can lose overlay traffic between nodes",
          "28.2.2", "can lose overlay traffic between nodes",
          "29.1.0", "breaks DNS in existing containers");

  /** The releases with moby issue 53141, which 29.8.0 fixes. */
  private static final Pattern LOSES_SERVICE_NAMES = Pattern.compile("29\\.[0-7](\\..*)?");

  /** From the issue tracker: glusterfs 4192. */
  private static final Map<String, String> GLUSTER_PROBLEMS =
      Map.of("11.0", "can crash when glusterd starts");

  /** The program that may listen on each port that the cluster needs. */
  private static final Map<String, String> PORT_OWNERS =
      Map.of(
          "2377/tcp", "dockerd",
          "7946/tcp", "dockerd",
          "7946/udp", "dockerd",
          "4789/udp", "dockerd",
          "7670/tcp", "java",
          "7672/tcp", "java",
          "7673/tcp", "java",
          "24007/tcp", "glusterd");

  private static final Set<String> INGRESS_PORTS = Set.of("80/tcp", "443/tcp");

  /** VPN clients replace the default route with a few very wide routes. */
  private static final int SHORTEST_PREFIX = 8;

  public List<DiagnosticResult> evaluate() {
    List<DiagnosticResult> results =
        new ArrayList<>(
            List.of(
                kernelModules(),
                ipvs(),
                memoryCgroup(),
                timeSync(),
                portsInUse(),
                subnets(),
                ufw(),
                dockerVersion(),
                dockerConfig(),
                glusterVersion()));
    changedAddress(status).filter(_ -> member).ifPresent(results::addFirst);
    facts.resticVersion().map(this::resticVersion).ifPresent(results::add);
    if (!member && hasClusterData()) {
      results.add(lostIdentity());
    } else if (!member) {
      results.add(leftoverSwarm());
      results.add(leftoverGluster());
    }
    return results;
  }

  private DiagnosticCheck check(String name) {
    return DiagnosticCheck.on(status.node(), name);
  }

  /** Returns what to do about a node that no longer has its address. */
  public static String changedAddressRemedy(IpAddress old) {
    return "Reserve %s for the node in your router, and reboot the node.\nTo keep the new address instead, enter it on another node with: pcctl cluster edit"
        .formatted(old);
  }

  /** Returns a failure if the node no longer has the address under which the cluster knows it. */
  public static Optional<DiagnosticResult> changedAddress(NodeStatus status) {
    Set<IpAddress> current =
        status.machine().ifKnown().map(machine -> machine.addresses().keySet()).orElse(Set.of());
    return status
        .host()
        .ifKnown()
        .map(host -> host.hosts().get(status.node()))
        .filter(old -> !current.isEmpty() && !current.contains(old))
        .map(old ->
            DiagnosticCheck.on(status.node(), ADDRESS_CHECK)
                .failed(
                    "The node's address has changed from %s to %s."
                        .formatted(
                            old,
                            current.stream()
                                .filter(address -> address.isIpv4() == old.isIpv4())
                                .map(IpAddress::value)
                                .reduce((list, next) -> list + " or " + next)
                                .orElse("none")),
                    changedAddressRemedy(old)));
  }

  private DiagnosticResult kernelModules() {
    DiagnosticCheck check = check("kernel-modules");
    return check.given(
        status.machine().flatMap(MachineStatus::missingModules),
        missing -> {
          if (missing.isEmpty()) {
            return check.passed("No required kernel module is missing.");
          }
          String message = "The kernel lacks these modules: " + String.join(", ", missing) + ".";
          String remedy =
              "Install the distribution's kernel and reboot. On Ubuntu for the Raspberry Pi, install linux-modules-extra-raspi.";
          boolean fatal =
              missing.stream().anyMatch(expected.modules()::contains)
                  || (member && missing.contains("vxlan"));
          return fatal ? check.failed(message, remedy) : check.warning(message, remedy);
        });
  }

  private DiagnosticResult ipvs() {
    DiagnosticCheck check = check("ipvs");
    return status
        .machine()
        .ifKnown()
        .flatMap(MachineStatus::ipvs)
        .map(available ->
            available
                ? check.passed("The kernel has IPVS, for virtual IPs and the routing mesh.")
                : check.warning(
                    "The kernel has no IPVS, so stacks are deployed with endpoint_mode: dnsrr and host-mode ports. A published port answers only on the nodes that run its service.",
                    "To use virtual IPs and the routing mesh, install a kernel with the module ip_vs, reboot, and deploy the stacks again."))
        .orElseGet(() -> check.skipped("The agent cannot tell whether the kernel has IPVS."));
  }

  private DiagnosticResult memoryCgroup() {
    DiagnosticCheck check = check("memory-cgroup");
    return check.given(
        status.machine().flatMap(MachineStatus::limits),
        limits ->
            limits == MachineStatus.MemoryLimits.ENFORCED
                ? check.passed("Memory limits of containers are enforced.")
                : check.warning(
                    "The memory cgroup is disabled, so memory limits of containers have no effect.",
                    "Add cgroup_enable=memory to the kernel command line (/boot/firmware/cmdline.txt on a Raspberry Pi) and reboot."));
  }

  private DiagnosticResult timeSync() {
    DiagnosticCheck check = check("time-sync");

    return check.given(
        facts.clock().map(Fact::known).orElse(status.machine().flatMap(MachineStatus::clock)),
        clock ->
            clock == MachineStatus.ClockSync.SYNCHRONIZED
                ? check.passed("The clock is synchronized.")
                : check.warning(
                    "The clock is not synchronized. With a wrong clock, Docker rejects its certificates.",
                    "Install systemd-timesyncd or chrony, and allow outgoing UDP port 123."));
  }

  private DiagnosticResult portsInUse() {
    DiagnosticCheck check = check("ports-in-use");
    return check.given(
        facts.listeners(),
        listeners -> {
          List<HostFacts.Listener> conflicts =
              listeners.stream().filter(this::isConflict).distinct().toList();
          if (conflicts.isEmpty()) {
            return check.passed("No other program uses the ports of the cluster.");
          }
          String ports =
              conflicts.stream()
                  .map(listener -> listener.port() + " (" + listener.program() + ")")
                  .collect(Collectors.joining(", "));
          String remedy = "Stop the program or change its port. To find it, run: sudo ss -lntup";
          return conflicts.stream().allMatch(listener -> INGRESS_PORTS.contains(listener.port()))
              ? check.warning("Another program uses a port of the ingress: " + ports + ".", remedy)
              : check.failed("Another program uses a port of the cluster: " + ports + ".", remedy);
        });
  }

  private boolean isConflict(HostFacts.Listener listener) {
    return INGRESS_PORTS.contains(listener.port())
        ? expected.ingress() && !listener.program().startsWith("docker")
        : !PORT_OWNERS.getOrDefault(listener.port(), listener.program()).equals(listener.program());
  }

  private DiagnosticResult subnets() {
    DiagnosticCheck check = check("subnets");
    return check.given(
        facts.routes().map(this::overlaps),
        overlaps ->
            overlaps.isEmpty()
                ? check.passed("The subnets of Docker overlap no other network.")
                : check.warning(
                    String.join(" ", overlaps) + " Containers may not reach these addresses.",
                    "Choose another subnet: under networks in cluster.yml for an overlay network, or with default-address-pools in /etc/docker/daemon.json for a bridge."));
  }

  private List<String> overlaps(List<HostFacts.Route> routes) {
    SortedMap<NetworkName, Subnet> overlays = new TreeMap<>(expected.subnets());
    for (SwarmStatus swarm : status.cluster().ifKnown().stream().toList()) {
      for (SwarmNetwork network : swarm.networks().values()) {
        if (network instanceof SwarmNetwork.Overlay overlay) {
          overlay.subnet().ifPresent(subnet -> overlays.put(overlay.name(), subnet));
        }
      }
    }
    List<String> overlaps = new ArrayList<>();
    for (HostFacts.Route route : routes) {
      Map<String, Subnet> others = new TreeMap<>();
      overlays.forEach((name, subnet) -> others.put("Network " + name, subnet));
      routes.stream()
          .filter(bridge -> bridge.dockerBridge() && !route.dockerBridge())
          .forEach(bridge -> others.put("Bridge " + bridge.device(), bridge.destination()));
      others.forEach((name, subnet) -> {
        if (route.destination().prefix() >= SHORTEST_PREFIX
            && subnet.overlaps(route.destination())) {
          overlaps.add(
              "%s (%s) overlaps %s on %s."
                  .formatted(name, subnet, route.destination(), route.device()));
        }
      });
    }
    return overlaps;
  }

  private DiagnosticResult ufw() {
    return facts.ufwUnconfigured()
        ? check("ufw")
            .warning(
                "ufw blocks containers from their node, so metrics, certificates or the web UI's domain can fail.",
                UfwRules.remedy(
                    status.host().ifKnown().stream()
                        .flatMap(host -> host.hosts().values().stream())
                        .toList()))
        : check("ufw").passed("ufw does not block connections from containers to their node.");
  }

  private DiagnosticResult dockerVersion() {
    DiagnosticCheck check = check("docker-version");
    String version = status.engineVersion().orElse("");
    String number = versionNumber(version);
    String upgrade = "Upgrade the package docker.io or docker-ce.";
    if (number.isEmpty()) {
      return check.skipped("Docker has not reported its version.");
    }
    if (Integer.parseInt(number.replaceFirst("\\..*", "")) < OLDEST_DOCKER) {
      return check.failed(
          "Docker " + number + " is too old. Version " + OLDEST_DOCKER + " or newer is required.",
          upgrade);
    }
    if (DOCKER_PROBLEMS.containsKey(number)) {
      return check.warning("Docker " + number + " " + DOCKER_PROBLEMS.get(number) + ".", upgrade);
    }
    boolean severalNodes =
        status.host().ifKnown().filter(host -> host.hosts().size() > 1).isPresent();
    return severalNodes && LOSES_SERVICE_NAMES.matcher(number).matches()
        ? check.warning(
            "Docker "
                + number
                + " can stop resolving service names after another node was briefly unreachable.",
            "Upgrade to Docker 29.8 or newer. If your distribution does not have it, install docker-ce.\n"
                + "To restore the names of a stack, run: pcctl stack restart STACK")
        : check.passed("Docker " + number + " is supported.");
  }

  /** Removes a suffix such as "+dfsg1". */
  private static String versionNumber(String version) {
    Matcher number = Pattern.compile("\\d{1,4}(\\.\\d+){1,2}").matcher(version);
    return number.lookingAt() ? number.group() : "";
  }

  private DiagnosticResult dockerConfig() {
    DiagnosticCheck check = check("docker-config");
    return switch (facts.swarmConflicts()) {
      case Fact.Known<SortedSet<String>>(var options) when options.isEmpty() ->
          check.passed("Docker is running, and its options allow swarm mode.");
      case Fact.Known<SortedSet<String>>(var options) ->
          check.failed(
              "Docker cannot run in swarm mode with " + String.join(" and ", options) + ".",
              "Remove the option from /etc/docker/daemon.json or from the arguments of dockerd, then run: sudo systemctl restart docker");
      case Fact.Unknown<SortedSet<String>>(String reason) -> {
        String message = "Docker is not responding: " + reason + ".";
        String remedy = "To see why, run: systemctl status docker";
        // A bootstrap waits for a daemon that is still starting.
        yield member ? check.failed(message, remedy) : check.warning(message, remedy);
      }
    };
  }

  private DiagnosticResult glusterVersion() {
    DiagnosticCheck check = check("gluster-version");
    String number = versionNumber(facts.glusterVersion().orElse(""));
    if (number.isEmpty()) {
      return check.skipped("GlusterFS has not reported its version.");
    }
    return GLUSTER_PROBLEMS.containsKey(number)
        ? check.warning(
            "GlusterFS " + number + " " + GLUSTER_PROBLEMS.get(number) + ".",
            "Upgrade the package glusterfs-server.")
        : check.passed("GlusterFS " + number + " is supported.");
  }

  /** Ubuntu 24.04 has 0.16. restic's own build can update itself. */
  private DiagnosticResult resticVersion(String version) {
    DiagnosticCheck check = check("restic-version");
    return version.matches("0\\.([0-9]|1[0-6])\\..*")
        ? check.warning(
            "restic " + version + " is too old for backups, which need 0.17.",
            """
            On this node, run:
            curl -fL https://github.com/restic/restic/releases/download/v0.18.0/restic_0.18.0_linux_$(dpkg --print-architecture).bz2 | bunzip2 > restic
            sudo install restic /usr/local/bin/restic && sudo restic self-update\
            """)
        : check.passed("restic " + version + " is supported.");
  }

  /** The record of the membership is deleted together with the identity. */
  private boolean hasClusterData() {
    return status.host().ifKnown().filter(host -> !host.hosts().isEmpty()).isPresent()
        || status.bricks().ifKnown().stream()
            .flatMap(roots -> roots.values().stream())
            .anyMatch(root -> !root.markers().tailMap(BrickLocation.ADOPTED + 1).isEmpty());
  }

  private DiagnosticResult lostIdentity() {
    String message =
        "The node has the hosts entries or bricks of a cluster, but no identity in it. It may still run that cluster's services and store its data.";
    String remedy =
        """
        If the cluster still exists, delete nothing, and run on another manager node: pcctl cluster status
        If this was the only manager, restore /var/lib/personal-containers/identity from a backup.
        To reuse the node in a new cluster, see Uninstall in the troubleshooting guide.\
        """;
    return status.swarm().ifKnown().filter(SwarmMembership.Member.class::isInstance).isPresent()
        ? check("identity").failed(message, remedy)
        : check("identity").warning(message, remedy);
  }

  private DiagnosticResult leftoverSwarm() {
    DiagnosticCheck check = check("leftover-swarm");
    return check.given(
        status.swarm(),
        swarm ->
            swarm instanceof SwarmMembership.Member
                ? check.failed(
                    "Docker already belongs to a swarm.",
                    "To keep the swarm and its services, run: pcctl cluster adopt\n"
                        + "Leaving it stops its containers on this node. On its last manager, it also deletes all services, secrets and configs. If none of them are needed, run: sudo docker swarm leave --force")
                : check.passed("Docker does not belong to a swarm."));
  }

  private DiagnosticResult leftoverGluster() {
    DiagnosticCheck check = check("leftover-gluster");
    List<String> found = new ArrayList<>();
    status.pool().ifKnown().stream()
        .flatMap(pool -> pool.peers().values().stream())
        .forEach(peer -> found.add("peer " + peer.hostname()));
    status.volumes().ifKnown().stream()
        .flatMap(volumes -> volumes.keySet().stream())
        .forEach(volume -> found.add("volume " + volume));
    return found.isEmpty()
        ? check.given(status.pool(), _ -> check.passed("GlusterFS has no peers and no volumes."))
        : check.warning(
            "GlusterFS is already configured: "
                + String.join(", ", found)
                + ". This can keep the node out of the cluster's pool.",
            "To keep them, run: pcctl cluster adopt\n"
                + "If no machine uses them, remove them with gluster volume delete and gluster peer detach. This deletes the volume on all peers; only the files in its brick directories remain.");
  }
}
