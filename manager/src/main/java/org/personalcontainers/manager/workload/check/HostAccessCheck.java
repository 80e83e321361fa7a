package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.HostAccessKeys;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.plan.HostAccessPlacement;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Checks the devices and LAN addresses of a stack before it is deployed. */
public final class HostAccessCheck {
  private final ApiContext context;
  private final StackName stack;
  private final SortedMap<ServiceName, HostAccess> services;
  private final ClusterSpec spec;

  public HostAccessCheck(ApiContext context, StackName stack, RenderedStack rendered) {
    this.context = context;
    this.stack = stack;
    this.services = HostAccessKeys.of(rendered);
    this.spec = context.state().spec();
  }

  private HostAccessPlacement placement() {
    return new HostAccessPlacement(context.planningInput(context.state()));
  }

  /** Refuses an address that the cluster already uses. It contacts no agent. */
  public void requireUnusedAddresses() {
    services.forEach((service, access) ->
        access
            .lanAddress()
            .ifPresent(address -> {
              Optional<String> user = userOf(address, service);
              if (user.isPresent()) {
                throw refusal(
                    service, address + " is already used by " + user.get(), FloatingAddress.REMEDY);
              }
            }));
  }

  private Optional<String> userOf(IpAddress address, ServiceName service) {
    HostAccessPlacement placement = placement();
    return Stream.of(
            spec.nodes().values().stream()
                .filter(node -> node.address().equals(address))
                .map(node -> "node " + node.name()),
            spec.ingress().vip().filter(address::equals).map(_ -> "ingress.vip").stream(),
            placement
                .macvlanOf(address)
                .filter(it -> it.pool().contains(address) || it.gateway().equals(address))
                .map(it -> "network " + it.name())
                .stream(),
            usersIn(services, address)
                .filter(other -> !other.equals(service))
                .map(other -> "service " + other),
            context.state().stacks().keySet().stream()
                .filter(other ->
                    !other.equals(stack)
                        && usersIn(placement.desired(other), address).findAny().isPresent())
                .map(other -> "stack " + other))
        .flatMap(users -> users)
        .findFirst();
  }

  private static Stream<ServiceName> usersIn(Map<ServiceName, HostAccess> all, IpAddress address) {
    return all.entrySet().stream()
        .filter(it -> it.getValue().lanAddress().equals(Optional.of(address)))
        .map(Map.Entry::getKey);
  }

  /**
   * Refuses an address that no node can serve, or at which another machine answers. A missing
   * device is only a warning, because it may still be in the host from which the stack is imported.
   */
  public List<String> checkNodes() {
    List<String> warnings = new ArrayList<>();
    services.forEach((service, access) -> {
      HostAccessPlacement placement = placement();
      access.lanAddress().ifPresent(address -> checkLan(placement, service, address, warnings));
      for (HostAccess.Device device : access.devices()) {
        if (spec.nodes().keySet().stream()
            .flatMap(node -> placement.status(node).stream())
            .noneMatch(status -> status.has(device.source()))) {
          warnings.add(
              "service %s cannot start until a node has device %s; to list the devices, run: pcctl node show NODE"
                  .formatted(service, device.source()));
        } else if (device.source().value().matches("/dev/tty(USB|ACM)\\d+")) {
          warnings.add(
              "service %s: %s can be another device after a reboot or on another node; use its name under /dev/serial/by-id"
                  .formatted(service, device.source()));
        }
      }
    });
    return warnings;
  }

  private void checkLan(
      HostAccessPlacement placement,
      ServiceName service,
      IpAddress address,
      List<String> warnings) {
    List<NodeName> wired = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    for (NodeName node : spec.nodes().keySet()) {
      if (placement.link(address, node).isPresent()) {
        wired.add(node);
      } else {
        reasons.add(
            node
                + placement
                    .status(node)
                    .map(status ->
                        status.lans().stream().anyMatch(lan -> lan.subnet().contains(address))
                            ? " is on Wi-Fi, where a container cannot have its own address"
                            : " is not in the LAN of " + address)
                    .orElse(" does not report its interfaces"));
      }
    }
    if (wired.isEmpty()) {
      throw refusal(
          service,
          String.join("; ", reasons),
          "use an address of a LAN to which a node is connected with a cable");
    }
    if (!reasons.isEmpty()) {
      warnings.add(
          "service %s can run only on %s: %s"
              .formatted(service, NameListFormatter.format(wired), String.join("; ", reasons)));
    }
    if (!mayBeOwn(placement, address)) {
      Optional<ProbeResponse.Address> response =
          wired.stream().flatMap(node -> probe(placement, node, address).stream()).findFirst();
      Optional<String> problem = response.flatMap(ProbeResponse.Address::problem);
      if (problem.isPresent()) {
        throw refusal(service, problem.get(), FloatingAddress.REMEDY);
      }
      if (response.isEmpty()) {
        warnings.add("no node could check that " + address + " is free");
      }
    }
  }

  /** The stack's own container can answer. One with a named address may have set it itself. */
  private boolean mayBeOwn(HostAccessPlacement placement, IpAddress address) {
    return usersIn(placement.desired(stack), address).findAny().isPresent()
        || (context.state().stacks().get(stack) instanceof DesiredStack.Running
            && placement
                .macvlanOf(address)
                .filter(it -> it.addresses().containsValue(address))
                .isPresent());
  }

  private Optional<ProbeResponse.Address> probe(
      HostAccessPlacement placement, NodeName node, IpAddress address) {
    return placement
        .status(node)
        .flatMap(status -> status.wiredLanOf(address))
        .map(lan -> new FloatingAddress(address, lan.source(), new TreeSet<>(), false))
        .flatMap(request ->
            context
                .agents()
                .trySend(
                    spec.node(node).orElseThrow(),
                    AgentEndpoints.CHECK_VIP.call(request),
                    AgentConnector.TIMEOUT));
  }

  private static ApiException refusal(ServiceName service, String problem, String remedy) {
    return ApiException.unprocessable(
        "services.%s.x-lan-address: %s".formatted(service, problem), remedy);
  }
}
