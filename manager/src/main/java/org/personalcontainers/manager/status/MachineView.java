package org.personalcontainers.manager.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.NodeDetails;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.manager.cluster.NameListFormatter;

/** Builds the API representation of a node's hardware and OS, and warns about problems. */
final class MachineView {
  /** Usage is reported in steps of five, rounded up, so this means more than 90%. */
  private static final int NEARLY_FULL = 95;

  private MachineView() {}

  static NodeDetails.Machine of(MachineStatus machine) {
    List<NodeDetails.Disk> disks = new ArrayList<>();
    machine
        .disks()
        .forEach((path, disk) -> disks.add(new NodeDetails.Disk(path, disk.size(), disk.used())));
    return new NodeDetails.Machine(
        machine.memory(),
        machine.limits(),
        machine.missingModules(),
        machine.clock(),
        disks,
        machine.addresses(),
        machine.nameServers());
  }

  /** Returns the problems that will disrupt work, each with its remedy. */
  static List<String> warnings(MachineStatus machine, ClusterSpec spec) {
    List<String> warnings = new ArrayList<>();
    machine
        .readOnly()
        .forEach(
            path ->
                warnings.add(
                    "the file system of "
                        + path
                        + " is read-only and the disk may be failing; check: dmesg"));
    machine
        .disks()
        .forEach(
            (path, disk) -> {
              if (disk.used() >= NEARLY_FULL) {
                warnings.add(
                    "the file system of " + path + " is more than 90% full: free some space");
              }
            });
    machine
        .missingModules()
        .ifKnown()
        .filter(modules -> !modules.isEmpty())
        .ifPresent(
            modules ->
                warnings.add(
                    "missing kernel modules "
                        + String.join(", ", modules)
                        + ": install a kernel that provides them"));
    if (machine.clock().equals(Fact.known(MachineStatus.ClockSync.UNSYNCHRONIZED))) {
      warnings.add("the clock is not synchronized: certificates may appear invalid");
    }
    internalDnsWarning(machine, spec).ifPresent(warnings::add);
    return warnings;
  }

  /**
   * A DNS server that runs in the cluster, such as Pi-hole, cannot resolve the registry of its own
   * image.
   */
  private static Optional<String> internalDnsWarning(MachineStatus machine, ClusterSpec spec) {
    return machine
        .nameServers()
        .filter(servers -> !servers.isEmpty())
        .filter(servers -> servers.stream().allMatch(server -> isInCluster(spec, server)))
        .map(
            servers ->
                "all name servers ("
                    + NameListFormatter.format(servers)
                    + ") are inside this cluster, so images cannot be pulled while they are down;"
                    + " to use external name servers, run: nmcli connection modify NAME"
                    + " ipv4.ignore-auto-dns yes ipv4.dns \"9.9.9.9 1.1.1.1\" && nmcli connection"
                    + " up NAME");
  }

  private static boolean isInCluster(ClusterSpec spec, IpAddress server) {
    return spec.nodes().values().stream().anyMatch(node -> node.address().equals(server))
        || spec.networks().values().stream().anyMatch(network -> isInPool(network, server));
  }

  private static boolean isInPool(NetworkSpec network, IpAddress server) {
    return network instanceof NetworkSpec.Macvlan macvlan && macvlan.pool().contains(server);
  }
}
