package org.personalcontainers.core.spec.yaml;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/** Validates networks against each other and against the nodes. */
record NetworkValidator(ParseContext context, PartialNodeSpecs nodes) {
  void validate(List<PartialNetworkSpec> networks) {
    SubnetSuggester suggester = SubnetSuggester.of(networks, nodes);
    OverlayValidator overlays = new OverlayValidator(context, nodes, suggester);
    MacvlanValidator macvlans = new MacvlanValidator(context, nodes, suggester);
    for (PartialNetworkSpec network : networks) {
      switch (network) {
        case PartialNetworkSpec.Overlay overlay -> overlays.validate(overlay);
        case PartialNetworkSpec.Macvlan macvlan -> macvlans.validate(macvlan);
      }
    }
    checkOverlaps(networks, suggester);
  }

  private void checkOverlaps(List<PartialNetworkSpec> networks, SubnetSuggester suggester) {
    List<PartialNetworkSpec> previous = new ArrayList<>();
    for (PartialNetworkSpec network :
        networks.stream().filter(NetworkValidator::isOutsideReservedRanges).toList()) {
      previous.stream()
          .filter(other -> conflicts(other, network))
          .findFirst()
          .ifPresent(other -> rejectOverlap(other, network, suggester));
      previous.add(network);
    }
  }

  private static boolean isOutsideReservedRanges(PartialNetworkSpec network) {
    return network instanceof PartialNetworkSpec.Macvlan
        || network.subnet().filter(OverlayValidator::isReserved).isEmpty();
  }

  private void rejectOverlap(
      PartialNetworkSpec first, PartialNetworkSpec second, SubnetSuggester suggester) {
    String remedy =
        second instanceof PartialNetworkSpec.Overlay
            ? "use a free subnet such as " + suggester.overlay()
            : "keep the LAN's subnet, and give %s a free one such as %s"
                .formatted(first.path(), suggester.overlay());
    context.add(
        second.path().key("subnet"),
        range(second) + " overlaps with " + first.path() + " (" + range(first) + ")",
        remedy);
  }

  private static String range(PartialNetworkSpec network) {
    return network.subnet().map(Subnet::toString).orElse("");
  }

  /**
   * Two macvlan networks on the same parent interface get a more specific error than an overlap.
   */
  private boolean conflicts(PartialNetworkSpec first, PartialNetworkSpec second) {
    if (first instanceof PartialNetworkSpec.Macvlan one
        && second instanceof PartialNetworkSpec.Macvlan other
        && one.parent().isPresent()
        && one.parent().equals(other.parent())) {
      rejectSharedParent(one, other);
      return false;
    }
    Optional<Subnet> left = first.subnet();
    Optional<Subnet> right = second.subnet();
    return left.isPresent() && right.isPresent() && left.get().overlaps(right.get());
  }

  private void rejectSharedParent(
      PartialNetworkSpec.Macvlan first, PartialNetworkSpec.Macvlan second) {
    context.add(
        second.path().key("parent"),
        "%s is already the parent of %s, and the kernel allows only one macvlan network per interface"
            .formatted(second.parent().orElseThrow(), first.path()),
        "merge the two networks into one, or use another interface such as a VLAN ("
            + second.parent().orElseThrow()
            + ".20)");
  }

  /** Validates an overlay network. */
  private record OverlayValidator(
      ParseContext context, PartialNodeSpecs nodes, SubnetSuggester suggester) {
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

  /** Validates a macvlan network, which shares the LAN with the router and the nodes. */
  private record MacvlanValidator(
      ParseContext context, PartialNodeSpecs nodes, SubnetSuggester suggester) {
    private static final String POOL_REMEDY =
        "use a part of the subnet outside your router's DHCP range";

    void validate(PartialNetworkSpec.Macvlan network) {
      network.subnet().ifPresent(subnet -> validate(network, subnet));
      network.pool().ifPresent(pool -> checkPool(network, pool));
      network.gateway().ifPresent(gateway -> checkGateway(network, gateway));
      network
          .addresses()
          .forEach((name, address) ->
              addressProblem(network, address)
                  .ifPresent(problem ->
                      context.add(
                          network.path().key("addresses").key(name.value()),
                          address + " " + problem,
                          "use a free address of the subnet, outside the pool and your"
                              + " router's DHCP range")));
    }

    private Optional<String> addressProblem(PartialNetworkSpec.Macvlan network, IpAddress address) {
      if (network.subnet().filter(subnet -> !isHost(subnet, address)).isPresent()) {
        return Optional.of("is not a host address in " + network.subnet().orElseThrow());
      }
      if (network.pool().filter(pool -> pool.contains(address)).isPresent()) {
        return Optional.of("is in the pool, so Docker could assign it to another container");
      }
      if (network.gateway().equals(Optional.of(address))) {
        return Optional.of("is the gateway");
      }
      if (Collections.frequency(network.addresses().values(), address) > 1) {
        return Optional.of("is listed more than once");
      }
      return nodes.nodes().stream()
          .filter(node -> node.address().equals(Optional.of(address)))
          .findFirst()
          .map(node -> "is the address of " + node.path());
    }

    private void validate(PartialNetworkSpec.Macvlan network, Subnet subnet) {
      KeyPath path = network.path();
      if (!subnet.base().isIpv4()) {
        context.add(
            path.key("subnet"),
            subnet + " is an IPv6 subnet, but macvlan networks require IPv4",
            "use the subnet of your LAN, such as 192.168.1.0/24");
        return;
      }
      network
          .gateway()
          .filter(gateway -> !isHost(subnet, gateway))
          .ifPresent(gateway ->
              context.add(
                  path.key("gateway"),
                  gateway + " is not a host address in " + subnet,
                  "use your router's address, such as "
                      + subnet.subrange(32, Math.min(1, subnet.subrangeCount(32) - 1)).base()));
      network
          .pool()
          .filter(pool -> !subnet.contains(pool))
          .ifPresent(pool ->
              context.add(path.key("pool"), pool + " is not within " + subnet, remedy(network)));
    }

    private static boolean isHost(Subnet subnet, IpAddress address) {
      return subnet.contains(address)
          && !address.equals(subnet.first())
          && !address.equals(subnet.last());
    }

    private String remedy(PartialNetworkSpec.Macvlan network) {
      return POOL_REMEDY
          + network.subnet().flatMap(suggester::pool).map(pool -> ", such as " + pool).orElse("");
    }

    private void checkPool(PartialNetworkSpec.Macvlan network, Subnet pool) {
      KeyPath path = network.path().key("pool");
      network
          .gateway()
          .filter(pool::contains)
          .ifPresent(gateway ->
              context.add(path, pool + " contains the gateway " + gateway, remedy(network)));
      nodes.nodes().stream()
          .filter(node -> node.address().filter(pool::contains).isPresent())
          .findFirst()
          .ifPresent(node ->
              context.add(
                  path,
                  "%s contains the address of %s (%s)"
                      .formatted(pool, node.path(), node.address().orElseThrow()),
                  remedy(network)));
      checkSize(network, pool);
    }

    private void checkSize(PartialNetworkSpec.Macvlan network, Subnet pool) {
      int count = nodes.count().orElse(1);
      BigInteger usable = usable(network, pool);
      if (usable.compareTo(BigInteger.valueOf(count)) < 0) {
        context.add(
            network.path().key("pool"),
            "%s is too small: it needs one usable address per node (%s), but has %s"
                .formatted(pool, count, usable),
            POOL_REMEDY + ", at least a /" + prefixFor(pool, count));
      }
    }

    /** Counts the pool's addresses, excluding the subnet's network and broadcast addresses. */
    private static BigInteger usable(PartialNetworkSpec.Macvlan network, Subnet pool) {
      long reserved =
          network.subnet().stream()
              .flatMap(subnet -> Stream.of(subnet.first(), subnet.last()).distinct())
              .filter(pool::contains)
              .count();
      return pool.size().subtract(BigInteger.valueOf(reserved));
    }

    /**
     * Returns the longest prefix with enough addresses, and at least one bit shorter than the
     * pool's, which can include a reserved address.
     */
    private static int prefixFor(Subnet pool, int count) {
      int bits = pool.base().isIpv4() ? 32 : 128;
      int prefix = bits - BigInteger.valueOf(count - 1L).bitLength();
      return Math.min(prefix, pool.prefix() - 1);
    }

    private void checkGateway(PartialNetworkSpec.Macvlan network, IpAddress gateway) {
      nodes.nodes().stream()
          .filter(node -> node.address().filter(gateway::equals).isPresent())
          .findFirst()
          .ifPresent(node ->
              context.add(
                  network.path().key("gateway"),
                  gateway + " is the address of " + node.path(),
                  "use your router's address"));
    }
  }
}
