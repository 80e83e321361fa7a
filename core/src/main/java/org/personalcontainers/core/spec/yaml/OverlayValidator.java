package org.personalcontainers.core.spec.yaml;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;

/** Validates an overlay network. */
record OverlayValidator(ParseContext context, PartialNodeSpecs nodes, SubnetSuggester suggester) {
  /** The network address, the broadcast address and the gateway. */
  private static final int RESERVED_ADDRESSES = 3;

  private static final List<Reserved> RESERVED =
      List.of(
          new Reserved("10.0.0.0/8", "the swarm's default address pool"),
          new Reserved("172.17.0.0/16", "the subnet of Docker's default bridge"),
          new Reserved("172.18.0.0/16", "the subnet of docker_gwbridge"),
          new Reserved("127.0.0.0/8", "the loopback range"),
          new Reserved("169.254.0.0/16", "the link-local range"),
          new Reserved("0.0.0.0/8", "a reserved range"),
          new Reserved("224.0.0.0/3", "a reserved range"));

  void validate(PartialNetworkSpec.Overlay overlay) {
    overlay.subnet().ifPresent(subnet -> validate(overlay.path().key("subnet"), subnet));
  }

  private void validate(KeyPath path, Subnet subnet) {
    if (!subnet.base().isIpv4()) {
      context.add(
          path,
          subnet + " is an IPv6 subnet, but overlay networks require IPv4",
          "use a free subnet such as " + suggester.overlay());
      return;
    }
    Optional<Reserved> reserved = reserved(subnet);
    if (reserved.isPresent()) {
      rejectReserved(path, subnet, reserved.get());
      return;
    }
    checkSize(path, subnet);
    checkNodes(path, subnet);
  }

  /**
   * Returns whether the subnet overlaps a reserved range, in which case other checks are skipped.
   */
  static boolean isReserved(Subnet subnet) {
    return reserved(subnet).isPresent();
  }

  private static Optional<Reserved> reserved(Subnet subnet) {
    return RESERVED.stream().filter(range -> range.subnet().overlaps(subnet)).findFirst();
  }

  private void rejectReserved(KeyPath path, Subnet subnet, Reserved range) {
    context.add(
        path,
        subnet + " overlaps with " + range.subnet() + ", " + range.reason(),
        "use a free subnet such as " + suggester.overlay());
  }

  private void checkSize(KeyPath path, Subnet subnet) {
    int count = nodes.count().orElse(1);
    if (subnet.size().compareTo(BigInteger.valueOf(count + RESERVED_ADDRESSES + 1L)) < 0) {
      context.add(
          path,
          subnet
              + " is too small: "
              + YamlKeywords.count(count, "node needs one address", "nodes need one address each")
              + ", and "
              + RESERVED_ADDRESSES
              + " more addresses are reserved",
          "use a larger subnet such as " + suggester.overlay(count));
    }
  }

  private void checkNodes(KeyPath path, Subnet subnet) {
    List<PartialNodeSpec> inside =
        nodes.nodes().stream()
            .filter(node -> node.address().filter(subnet::contains).isPresent())
            .toList();
    if (inside.isEmpty()) {
      return;
    }
    if (context.isExplicit(path)) {
      reject(path, subnet, inside.getFirst(), inside.size() - 1);
    } else {
      rejectDefault(path, subnet, inside.getFirst());
    }
  }

  private void reject(KeyPath path, Subnet subnet, PartialNodeSpec node, int others) {
    context.add(
        path,
        "%s contains the address of %s (%s)%s"
            .formatted(
                subnet,
                node.path(),
                node.address().orElseThrow(),
                others == 0 ? "" : " and " + others + " more"),
        "use a free subnet such as " + suggester.overlay());
  }

  /** The subnet is a default and not in the file, so the error points at the node's address. */
  private void rejectDefault(KeyPath path, Subnet subnet, PartialNodeSpec node) {
    context.add(
        node.path().key("address"),
        node.address().orElseThrow() + " is within " + subnet + ", the default for " + path,
        "set a free subnet, for example networks: {%s: {subnet: %s}}"
            .formatted(NetworksParser.INGRESS_NETWORK, suggester.overlay()));
  }

  private record Reserved(Subnet subnet, String reason) {
    Reserved(String subnet, String reason) {
      this(Subnet.parse(subnet), reason);
    }
  }
}
