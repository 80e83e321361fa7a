package org.personalcontainers.manager.control.planner;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.Subnet;

/** Determines which nodes can host a macvlan network and which nodes get an address range. */
record MacvlanNodeEligibility(PlanningInput input, NetworkSpec.Macvlan macvlan) {
  /**
   * Reports a missing parent interface. If another node has the interface, this is only a warning,
   * because it can be intended: a rented server is not on the home LAN.
   */
  Optional<Reason> missingParent(NodeStatus node) {
    return MacvlanParentCheck.checkMissing(macvlan, node.machine())
        .map(problem -> anyNodeHasParent() ? asWarning(problem) : problem);
  }

  private boolean anyNodeHasParent() {
    return input.statuses().values().stream()
        .anyMatch(node -> MacvlanParentCheck.isPresent(macvlan, node.machine()));
  }

  private static Reason asWarning(Reason.NeedsOperator problem) {
    return new Reason.Advisory(
        problem.problem() + ", so containers on this node cannot use the network",
        problem.remedy());
  }

  /**
   * Returns true if the node's container IP range should be configured on it. A range from an
   * earlier pool is never configured.
   */
  boolean getsRange(NodeStatus node) {
    return isInPool(node) && (!lacksParent(node) || isNeededForCreation(node));
  }

  /**
   * Swarm accepts the network only from a manager that has a range. If no manager has the
   * interface, the managers get their ranges for that purpose only.
   */
  private boolean isNeededForCreation(NodeStatus node) {
    return anyNodeHasParent()
        && managers().anyMatch(node::equals)
        && managers().allMatch(this::lacksParent);
  }

  private boolean isInPool(NodeStatus node) {
    Subnet range = input.ledger().ranges(macvlan.name()).get(node.node());
    return range == null || macvlan.pool().contains(range);
  }

  private boolean lacksParent(NodeStatus node) {
    return MacvlanParentCheck.checkMissing(macvlan, node.machine()).isPresent();
  }

  /**
   * Returns the managers of the cluster's swarm. A node restored from an old disk image can lead a
   * separate swarm.
   */
  Stream<NodeStatus> managers() {
    return input.swarm().stream()
        .flatMap(view -> input.statuses().values().stream().filter(node -> sharesView(node, view)));
  }

  /**
   * Compares only the members, because tasks change constantly and managers learn of changes at
   * different times.
   */
  private boolean sharesView(NodeStatus manager, SwarmView view) {
    return input
        .view(manager.node())
        .filter(observed -> observed.nodes().keySet().equals(view.cluster().nodes().keySet()))
        .isPresent();
  }

  /**
   * Checks the parent interface of a macvlan network on a node. Docker itself checks it only when
   * the first container starts.
   */
  static final class MacvlanParentCheck {
    private MacvlanParentCheck() {}

    /**
     * Returns the problem if the interface is missing; empty if it exists or the node's interfaces
     * are unknown.
     */
    static Optional<Reason.NeedsOperator> checkMissing(
        NetworkSpec.Macvlan macvlan, Fact<MachineStatus> machine) {
      return machine
          .ifKnown()
          .filter(observed ->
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
}
