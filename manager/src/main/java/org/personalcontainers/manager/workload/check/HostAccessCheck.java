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
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.HostAccessKeys;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Checks the devices and LAN addresses of a stack before it is deployed. */
final class HostAccessCheck implements DeploymentCheck {
  /** Refuses an address that the cluster already uses. */
  @Override
  public List<String> checkRevision(DeploymentInput input) {
    SortedMap<ServiceName, HostAccess> services = HostAccessKeys.of(input.revision().stack());
    services.forEach((service, access) ->
        access
            .lanAddress()
            .ifPresent(address -> {
              Optional<String> user = userOf(input, services, address, service);
              if (user.isPresent()) {
                throw refusal(
                    service, address + " is already used by " + user.get(), FloatingAddress.REMEDY);
              }
            }));
    return List.of();
  }

  private static Optional<String> userOf(
      DeploymentInput input,
      Map<ServiceName, HostAccess> services,
      IpAddress address,
      ServiceName service) {
    DeviceAndLanPlacement placement = new DeviceAndLanPlacement(input.cluster());
    ClusterSpec spec = input.spec();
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
            input.stacks().keySet().stream()
                .filter(other ->
                    !other.equals(input.name())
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
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    List<String> warnings = new ArrayList<>();
    HostAccessKeys.of(input.revision().stack())
        .forEach((service, access) -> {
          DeviceAndLanPlacement placement = new DeviceAndLanPlacement(input.cluster());
          access
              .lanAddress()
              .ifPresent(
                  address -> warnings.addAll(checkLan(input, file.context(), service, address)));
          for (HostAccess.Device device : access.devices()) {
            if (input.spec().nodes().keySet().stream()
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

  private static List<String> checkLan(
      DeploymentInput input, ApiContext context, ServiceName service, IpAddress address) {
    DeviceAndLanPlacement placement = new DeviceAndLanPlacement(input.cluster());
    List<String> warnings = new ArrayList<>();
    List<NodeName> wired = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    for (NodeName node : input.spec().nodes().keySet()) {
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
    if (!mayBeOwn(input, placement, address)) {
      Optional<ProbeResponse.Address> response =
          wired.stream()
              .flatMap(node ->
                  probe(context, placement, input.spec().node(node).orElseThrow(), address)
                      .stream())
              .findFirst();
      Optional<String> problem = response.flatMap(ProbeResponse.Address::problem);
      if (problem.isPresent()) {
        throw refusal(service, problem.get(), FloatingAddress.REMEDY);
      }
      if (response.isEmpty()) {
        warnings.add("no node could check that " + address + " is free");
      }
    }
    return warnings;
  }

  /** The stack's own container can answer. One with a named address may have set it itself. */
  private static boolean mayBeOwn(
      DeploymentInput input, DeviceAndLanPlacement placement, IpAddress address) {
    return usersIn(placement.desired(input.name()), address).findAny().isPresent()
        || (input.stacks().get(input.name()) instanceof DesiredStack.Running
            && placement
                .macvlanOf(address)
                .filter(it -> it.addresses().containsValue(address))
                .isPresent());
  }

  private static Optional<ProbeResponse.Address> probe(
      ApiContext context, DeviceAndLanPlacement placement, NodeSpec node, IpAddress address) {
    return placement
        .status(node.name())
        .flatMap(status -> status.wiredLanOf(address))
        .map(lan -> new FloatingAddress(address, lan.source(), new TreeSet<>(), false))
        .flatMap(request ->
            context
                .agents()
                .trySend(node, AgentEndpoints.CHECK_VIP.call(request), AgentConnector.TIMEOUT));
  }

  private static ApiException refusal(ServiceName service, String problem, String remedy) {
    return ApiException.unprocessable(
        "services.%s.x-lan-address: %s".formatted(service, problem), remedy);
  }
}
