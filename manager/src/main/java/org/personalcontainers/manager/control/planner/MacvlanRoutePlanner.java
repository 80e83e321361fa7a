package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MacvlanRoute;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/**
 * Plans the routes that let each node reach the containers on macvlan networks and LAN addresses.
 */
final class MacvlanRoutePlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    List<IpAddress> addresses =
        new DeviceAndLanPlacement(input)
            .desired().stream().flatMap(it -> it.lanAddress().stream()).toList();
    for (NodeSpec node : input.spec().nodes().values()) {
      input
          .status(node.name())
          .ifPresent(status -> compare(input, node, status, addresses, builder));
    }
  }

  private static void compare(
      PlanningInput input,
      NodeSpec node,
      NodeStatus status,
      List<IpAddress> addresses,
      PlanBuilder builder) {
    var observed = status.host().ifKnown().flatMap(HostStatus::macvlanRoutes);
    Optional<MachineStatus> machine = status.machine().ifKnown();
    if (observed.isEmpty() || machine.isEmpty()) {
      return;
    }
    List<MacvlanRoute> routes = new ArrayList<>();
    for (NetworkSpec network : input.spec().networks().values()) {
      if (network instanceof NetworkSpec.Macvlan macvlan) {
        source(macvlan, node, machine.get()).ifPresent(from -> addRoutes(macvlan, from, routes));
      }
    }
    Optional<HostAccessStatus> access = status.host().ifKnown().flatMap(HostStatus::access);
    if (access.isEmpty() && !addresses.isEmpty()) {
      return;
    }
    for (IpAddress address : addresses) {
      access
          .flatMap(it -> it.wiredLanOf(address))
          .ifPresent(lan ->
              routes.add(new MacvlanRoute(new Subnet(address, 32), lan.parent(), lan.source())));
    }
    var step = new HostStep.WriteMacvlanRoutes(node.name(), routes);
    if (!step.destinations().equals(observed.get())) {
      builder.add(PlanSubject.Kind.MACVLAN_ROUTES.unnamed(), step);
    }
  }

  /** A node without an address on that LAN reaches the containers through its router. */
  private static Optional<IpAddress> source(
      NetworkSpec.Macvlan macvlan, NodeSpec node, MachineStatus machine) {
    return machine.addresses().entrySet().stream()
        .filter(address -> address.getValue().equals(macvlan.parent().value()))
        .map(Map.Entry::getKey)
        .filter(macvlan.subnet()::contains)
        .max(Comparator.comparing(node.address()::equals));
  }

  private static void addRoutes(
      NetworkSpec.Macvlan macvlan, IpAddress source, List<MacvlanRoute> routes) {
    routes.add(new MacvlanRoute(macvlan.pool(), macvlan.parent(), source));
    for (IpAddress fixed : macvlan.addresses().values()) {
      routes.add(new MacvlanRoute(new Subnet(fixed, 32), macvlan.parent(), source));
    }
  }
}
