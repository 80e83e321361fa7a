package org.personalcontainers.core.spec.yaml;

import java.math.BigInteger;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;

/** Validates a macvlan network, which shares the LAN with the router and the nodes. */
record MacvlanValidator(ParseContext context, PartialNodeSpecs nodes, SubnetSuggester suggester) {
  private static final String POOL_REMEDY =
      "use a part of the subnet outside your router's DHCP range";

  void validate(PartialNetworkSpec.Macvlan network) {
    network.subnet().ifPresent(subnet -> validate(network, subnet));
    network.pool().ifPresent(pool -> checkPool(network, pool));
    network.gateway().ifPresent(gateway -> checkGateway(network, gateway));
    network
        .addresses()
        .forEach(
            (name, address) ->
                addressProblem(network, address)
                    .ifPresent(
                        problem ->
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
        .ifPresent(
            gateway ->
                context.add(
                    path.key("gateway"),
                    gateway + " is not a host address in " + subnet,
                    "use your router's address, such as "
                        + subnet.subrange(32, Math.min(1, subnet.subrangeCount(32) - 1)).base()));
    network
        .pool()
        .filter(pool -> !subnet.contains(pool))
        .ifPresent(
            pool ->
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
        .ifPresent(
            gateway ->
                context.add(path, pool + " contains the gateway " + gateway, remedy(network)));
    nodes.nodes().stream()
        .filter(node -> node.address().filter(pool::contains).isPresent())
        .findFirst()
        .ifPresent(
            node ->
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
   * Returns the longest prefix with enough addresses, and at least one bit shorter than the pool's,
   * which can include a reserved address.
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
        .ifPresent(
            node ->
                context.add(
                    network.path().key("gateway"),
                    gateway + " is the address of " + node.path(),
                    "use your router's address"));
  }
}
