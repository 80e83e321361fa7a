package org.personalcontainers.core.plan;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** Decides which nodes can give a service its devices and its LAN address. */
public record DeviceAndLanPlacement(PlanningInput input) {
  public Optional<HostAccessStatus> status(NodeName node) {
    return input.known(node, NodeStatus::host).flatMap(HostStatus::access);
  }

  /** Returns what the services of a stack need; nothing unless it should run. */
  public SortedMap<ServiceName, HostAccess> desired(StackName stack) {
    return input.stacks().get(stack) instanceof DesiredStack.Running run
        ? run.hostAccess().orElse(Collections.emptySortedMap())
        : Collections.emptySortedMap();
  }

  public List<HostAccess> desired() {
    return input.stacks().keySet().stream()
        .flatMap(stack -> desired(stack).values().stream())
        .toList();
  }

  /** Returns empty unless the node is known to have everything. */
  public Optional<HostAccessStatus.Grant> grant(HostAccess access, NodeName node) {
    Optional<HostAccessStatus.Link> link =
        access.lanAddress().flatMap(address -> link(address, node));
    return status(node)
        .filter(status -> access.devices().stream().allMatch(device -> status.has(device.source())))
        .filter(_ -> link.isPresent() == access.lanAddress().isPresent())
        .map(_ -> new HostAccessStatus.Grant(access, link));
  }

  /**
   * A macvlan network in cluster.yml describes a LAN in which the node has no address, such as a
   * VLAN.
   */
  public Optional<HostAccessStatus.Link> link(IpAddress address, NodeName node) {
    Optional<SortedSet<String>> wired =
        input.known(node, NodeStatus::machine).flatMap(MachineStatus::interfaces);
    return status(node)
        .flatMap(status -> status.wiredLanOf(address))
        .map(lan -> new HostAccessStatus.Link(lan.parent(), lan.subnet(), Optional.empty()))
        .or(() ->
            macvlanOf(address)
                .filter(network ->
                    wired.filter(all -> all.contains(network.parent().value())).isPresent())
                .map(network ->
                    new HostAccessStatus.Link(
                        network.parent(), network.subnet(), Optional.of(network.gateway()))));
  }

  public Optional<NetworkSpec.Macvlan> macvlanOf(IpAddress address) {
    return input.spec().networks().values().stream()
        .filter(NetworkSpec.Macvlan.class::isInstance)
        .map(NetworkSpec.Macvlan.class::cast)
        .filter(network -> network.subnet().contains(address))
        .findFirst();
  }

  /** A node whose status is unknown counts if it has the label. */
  public boolean canProvide(HostAccess access, NodeName node) {
    return isKnown(node)
        ? grant(access, node).isPresent()
        : member(node)
            .filter(it -> !it.isDown() && it.labels().containsKey(access.label()))
            .isPresent();
  }

  /** Returns the nodes that have everything. */
  public List<NodeName> providers(HostAccess access) {
    return input.spec().nodes().keySet().stream().filter(node -> canProvide(access, node)).toList();
  }

  /** Explains why {@link #isMissing} is true. */
  public String describeMissing(HostAccess access) {
    List<NodeName> nodes = providers(access);
    return nodes.isEmpty()
        ? "no running node has " + access.requirement()
        : "%s has %s, but the service's local data or its constraints keep it on another node"
            .formatted(nodes.getFirst(), access.requirement());
  }

  /** Returns whether swarm has a ready node with the label. */
  public boolean isLabeled(LabelName label) {
    return input.swarm().stream()
        .flatMap(view -> view.cluster().nodes().values().stream())
        .anyMatch(member -> member.isReady() && member.labels().containsKey(label));
  }

  private boolean isKnown(NodeName node) {
    return status(node).isPresent() && input.known(node, NodeStatus::machine).isPresent();
  }

  /** Also finds a node whose agent does not respond. */
  private Optional<SwarmNode> member(NodeName node) {
    return input
        .member(node)
        .or(() ->
            input.swarm().stream()
                .flatMap(view -> view.cluster().nodes().values().stream())
                .filter(member -> member.hostname().equals(node))
                .findFirst());
  }

  /**
   * Returns whether none of the nodes that the service's other constraints allow can provide it.
   */
  public boolean isMissing(HostAccess access, Optional<ServiceStatus> service) {
    PlacementConstraints constraints =
        new PlacementConstraints(
                service
                    .flatMap(ServiceStatus::scheduling)
                    .map(ServiceStatus.Scheduling::constraints)
                    .orElse(List.of()))
            .withoutNodeResources();
    return input.swarm().isPresent()
        && input.spec().nodes().keySet().stream()
            .filter(node -> member(node).filter(constraints::allow).isPresent())
            .noneMatch(node -> canProvide(access, node));
  }

  /**
   * Sets the labels of the grants that the node has recorded and can provide now. A label stays
   * while its grant is recorded again, because swarm would stop the service.
   */
  void updateLabels(NodeName node, SortedMap<LabelName, String> labels) {
    if (!isKnown(node)) {
      return;
    }
    List<LabelName> provided =
        Stream.concat(
                status(node).orElseThrow().grants().stream().map(HostAccessStatus.Grant::access),
                desired().stream().filter(access -> labels.containsKey(access.label())))
            .filter(access -> canProvide(access, node))
            .map(HostAccess::label)
            .toList();
    labels.keySet().removeIf(label -> label.value().startsWith(HostAccess.LABEL_PREFIX));
    provided.forEach(label -> labels.put(label, HostAccess.LABEL_VALUE));
    desired().stream()
        .flatMap(access -> access.joined().stream())
        .filter(network -> status(node).orElseThrow().namespaces().contains(network.name()))
        .forEach(network -> labels.put(network.label(), HostAccess.LABEL_VALUE));
  }
}
