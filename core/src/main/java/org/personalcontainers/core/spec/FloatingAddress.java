package org.personalcontainers.core.spec;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * What keepalived on one node needs to share the floating address.
 *
 * @param source the node's own address, whose interface gets the floating address
 * @param peers the addresses of the other ingress nodes
 * @param checksIngress whether the node holds the address only while its ingress responds
 */
public record FloatingAddress(
    IpAddress address, IpAddress source, SortedSet<IpAddress> peers, boolean checksIngress) {
  public static final String REMEDY =
      "use a free IPv4 address of the nodes' LAN, outside your router's DHCP range";

  public FloatingAddress {
    peers = SortedCopies.copy(peers);
  }

  /** Returns empty if the node must not hold the address. */
  public static Optional<FloatingAddress> of(
      ClusterSpec spec, NodeName name, boolean checksIngress) {
    NodeSpec self = spec.nodes().get(name);
    IngressSpec ingress = spec.ingress();
    if (self == null || self.availability() == Availability.DRAIN || !ingress.isIngressNode(name)) {
      return Optional.empty();
    }
    Stream<IpAddress> peers =
        spec.nodes().values().stream()
            .filter(node -> !node.equals(self) && ingress.isIngressNode(node.name()))
            .map(NodeSpec::address)
            .filter(IpAddress::isIpv4);
    return ingress
        .vip()
        .map(vip ->
            new FloatingAddress(vip, self.address(), new TreeSet<>(peers.toList()), checksIngress));
  }
}
