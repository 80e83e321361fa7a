package org.personalcontainers.manager.monitoring.health.node;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/**
 * Checks the kernel, the time service and the name servers. Nodes are usually configured alike, so
 * each piece of advice is one finding that lists them.
 */
public final class HostConfigurationHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    ClusterSpec spec = input.cluster().spec();
    SortedMap<NodeName, MachineStatus> machines = new TreeMap<>();
    var statuses = input.cluster().statuses();
    statuses.forEach(
        (node, status) -> status.machine().ifKnown().ifPresent(it -> machines.put(node, it)));
    machines.forEach((node, machine) ->
        machine
            .missingModules()
            .ifKnown()
            .filter(modules -> !modules.isEmpty())
            .ifPresent(modules -> addMissingModules(spec, node, modules, findings)));
    advise(
        findings,
        FindingCode.MEMORY_LIMITS_IGNORED,
        nodes(machines, it -> it.limits().equals(Fact.known(MachineStatus.MemoryLimits.IGNORED))),
        "Memory limits of containers are not enforced on %s.",
        "Add cgroup_enable=memory to the kernel command line (/boot/firmware/cmdline.txt on a"
            + " Raspberry Pi), and reboot one node at a time.");
    advise(
        findings,
        FindingCode.CLOCK_NOT_SYNCHRONIZED,
        nodes(machines, it -> it.clock().equals(Fact.known(MachineStatus.ClockSync.UNSYNCHRONIZED)))
            .stream()
            .filter(node -> !findings.has(EventSubject.node(node), FindingCode.CLOCK_SKEW))
            .toList(),
        "The clock is not synchronized on %s. If it drifts, certificates may be rejected.",
        "Allow outgoing UDP port 123, or set a server in /etc/systemd/timesyncd.conf.");
    advise(
        findings,
        FindingCode.DNS_DEPENDS_ON_CLUSTER,
        nodes(machines, machine -> usesOnlyClusterDns(spec, machine)),
        "All name servers of %s are inside this cluster. While they are down, no image can be"
            + " pulled, including their own.",
        "To use external name servers, run on one node at a time: nmcli connection modify NAME"
            + " ipv4.ignore-auto-dns yes ipv4.dns \"9.9.9.9 1.1.1.1\" && nmcli connection up NAME");
  }

  private static List<NodeName> nodes(
      SortedMap<NodeName, MachineStatus> machines, Predicate<MachineStatus> isAffected) {
    return machines.keySet().stream().filter(node -> isAffected.test(machines.get(node))).toList();
  }

  private static void advise(
      FindingCollector findings,
      FindingCode code,
      List<NodeName> nodes,
      String message,
      String remedy) {
    if (!nodes.isEmpty()) {
      String text = message.replace("%s", NameListFormatter.format(nodes));
      findings.info(code, EventSubject.CLUSTER, text, remedy);
    }
  }

  private static void addMissingModules(
      ClusterSpec spec, NodeName node, SortedSet<String> modules, FindingCollector findings) {
    List<String> needed = modules.stream().filter(module -> isNeeded(spec, module)).toList();
    findings.add(
        FindingCode.KERNEL_MODULES_MISSING,
        needed.isEmpty() ? Severity.INFO : Severity.WARNING,
        EventSubject.node(node),
        "The kernel of %s lacks these modules: %s. This cluster needs %s."
            .formatted(
                node,
                NameListFormatter.format(modules),
                needed.isEmpty() ? "none of them yet" : NameListFormatter.format(needed)),
        "Install the distribution's kernel and reboot. On Ubuntu for the Raspberry Pi, install"
            + " linux-modules-extra-raspi.");
  }

  private static boolean isNeeded(ClusterSpec spec, String module) {
    return switch (module) {
      case "fuse" -> spec.storage().driver() == StorageSpec.Driver.GLUSTER;
      case "macvlan" ->
          spec.networks().values().stream().anyMatch(NetworkSpec.Macvlan.class::isInstance);
      case "nf_tables" -> spec.firewall() == FirewallMode.ON;
      default -> true;
    };
  }

  private static boolean usesOnlyClusterDns(ClusterSpec spec, MachineStatus machine) {
    return machine
        .nameServers()
        .filter(servers -> !servers.isEmpty())
        .filter(servers -> servers.stream().allMatch(server -> isInCluster(spec, server)))
        .isPresent();
  }

  private static boolean isInCluster(ClusterSpec spec, IpAddress server) {
    return spec.nodes().values().stream().anyMatch(node -> node.address().equals(server))
        || spec.networks().values().stream()
            .anyMatch(it -> it instanceof NetworkSpec.Macvlan lan && lan.pool().contains(server));
  }
}
