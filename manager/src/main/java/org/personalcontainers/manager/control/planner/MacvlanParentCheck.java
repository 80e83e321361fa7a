package org.personalcontainers.manager.control.planner;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.spec.InterfaceName;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;

/**
 * Checks the parent interface of a macvlan network on a node. Docker itself checks it only when the
 * first container starts.
 */
final class MacvlanParentCheck {
  private MacvlanParentCheck() {}

  /**
   * Returns the problem if the interface is missing; empty if it exists or the node's interfaces
   * are unknown.
   */
  static Optional<Reason.NeedsOperator> checkMissing(
      NetworkSpec.Macvlan macvlan, Fact<MachineStatus> machine) {
    return machine
        .ifKnown()
        .filter(
            observed ->
                observed.interfaces().filter(all -> !has(all, macvlan.parent())).isPresent())
        .map(observed -> reason(macvlan, observed));
  }

  /** Returns true if the node reports the interface. */
  static boolean isPresent(NetworkSpec.Macvlan macvlan, Fact<MachineStatus> machine) {
    return machine
        .ifKnown()
        .flatMap(MachineStatus::interfaces)
        .filter(all -> has(all, macvlan.parent()))
        .isPresent();
  }

  /** For a VLAN such as eth0.20, eth0 is enough: Docker creates the sub-interface. */
  private static boolean has(SortedSet<String> interfaces, InterfaceName parent) {
    return interfaces.contains(parent.value())
        || interfaces.contains(parent.value().replaceFirst("\\.[0-9]+$", ""));
  }

  private static Reason.NeedsOperator reason(NetworkSpec.Macvlan macvlan, MachineStatus machine) {
    return new Reason.NeedsOperator(
        "parent interface " + macvlan.parent() + " does not exist or has no link",
        "set parent to %s in cluster.yml if all nodes have that interface; otherwise rename the interface on this node to %s"
            .formatted(
                interfaceInSubnet(macvlan.subnet(), machine).orElse("another interface"),
                macvlan.parent()));
  }

  /**
   * Never returns a Wi-Fi interface: Wi-Fi does not support macvlan and is not in the reported
   * list.
   */
  private static Optional<String> interfaceInSubnet(Subnet subnet, MachineStatus machine) {
    return machine.addresses().entrySet().stream()
        .filter(address -> subnet.contains(address.getKey()))
        .map(Map.Entry::getValue)
        .filter(name -> machine.interfaces().filter(all -> all.contains(name)).isPresent())
        .findFirst();
  }
}
