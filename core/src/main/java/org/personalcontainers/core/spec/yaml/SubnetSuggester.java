package org.personalcontainers.core.spec.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/** Finds address ranges that the spec does not use, to suggest them in remedies. */
final class SubnetSuggester {
  private static final int MAX_NODES = 1_000;
  private static final int POOL_PREFIX = 28;
  private static final int MAX_NODES_IN_SLASH_24 = 200;

  /** A shorter prefix is most likely a typo, and would leave no free range. */
  private static final int MIN_PREFIX = 8;

  private final List<Subnet> subnets;
  private final List<IpAddress> addresses;
  private final Map<Integer, String> cache = new HashMap<>();

  private SubnetSuggester(List<Subnet> subnets, List<IpAddress> addresses) {
    this.subnets = subnets;
    this.addresses = addresses;
  }

  static SubnetSuggester of(List<PartialNetworkSpec> networks, PartialNodeSpecs nodes) {
    List<IpAddress> addresses = new ArrayList<>();
    nodes.nodes().stream()
        .limit(MAX_NODES)
        .forEach(node -> node.address().ifPresent(addresses::add));
    for (PartialNetworkSpec network : networks) {
      if (network instanceof PartialNetworkSpec.Macvlan macvlan) {
        macvlan.gateway().ifPresent(addresses::add);
      }
    }
    List<Subnet> subnets =
        networks.stream()
            .map(PartialNetworkSpec::subnet)
            .flatMap(Optional::stream)
            .filter(subnet -> subnet.prefix() >= MIN_PREFIX)
            .toList();
    return new SubnetSuggester(subnets, addresses);
  }

  /** Suggests a subnet for an overlay network. */
  String overlay() {
    return firstFree(24, 10);
  }

  /** Suggests a subnet for an overlay network with the given number of nodes. */
  String overlay(int nodes) {
    return nodes > MAX_NODES_IN_SLASH_24 ? firstFree(16, 1) : overlay();
  }

  private String firstFree(int prefix, int stride) {
    return cache.computeIfAbsent(prefix, _ -> search(prefix, stride));
  }

  private String search(int prefix, int stride) {
    return Stream.of("172.20.0.0/14", "172.24.0.0/13", "192.168.0.0/16")
        .map(Subnet::parse)
        .flatMap(range -> subranges(range, prefix, stride))
        .filter(this::isFree)
        .map(Subnet::toString)
        .findFirst()
        .orElse("172.31.31.0/24");
  }

  private static Stream<Subnet> subranges(Subnet range, int prefix, int stride) {
    return IntStream.iterate(2 * stride, i -> i < range.subrangeCount(prefix), i -> i + stride)
        .mapToObj(i -> range.subrange(prefix, i));
  }

  /** Suggests a pool at the upper end of the LAN, which routers rarely use for DHCP. */
  Optional<String> pool(Subnet lan) {
    int count = lan.subrangeCount(POOL_PREFIX);
    return IntStream.rangeClosed(2, Math.min(count - 1, 200))
        .mapToObj(i -> lan.subrange(POOL_PREFIX, count - i))
        .filter(range -> addresses.stream().noneMatch(range::contains))
        .map(Subnet::toString)
        .findFirst();
  }

  private boolean isFree(Subnet subnet) {
    return subnets.stream().noneMatch(subnet::overlaps)
        && addresses.stream().noneMatch(subnet::contains);
  }
}
