package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.step.SwarmStep;

/**
 * Chooses the swarm's default address pool, from which networks without a subnet get theirs. It is
 * chosen once, when the swarm is initialized.
 */
final class DefaultAddressPool {
  /** Ranges that are rare on home networks and that Docker's local bridge networks use last. */
  private static final List<Subnet> FALLBACKS =
      Stream.of("172.28.0.0/14", "172.24.0.0/14", "192.168.128.0/17", "10.128.0.0/9", "10.0.0.0/9")
          .map(Subnet::parse)
          .toList();

  private DefaultAddressPool() {}

  /**
   * Returns Docker's default pool, or the first fallback that overlaps no node address and no
   * network in the spec.
   */
  static Optional<Subnet> choose(ClusterSpec spec) {
    return Stream.concat(Stream.of(SwarmStep.InitSwarm.DEFAULT_POOL), FALLBACKS.stream())
        .filter(pool -> isFree(spec, pool))
        .findFirst();
  }

  private static boolean isFree(ClusterSpec spec, Subnet pool) {
    return spec.nodes().values().stream().noneMatch(node -> pool.contains(node.address()))
        && spec.networks().values().stream().noneMatch(network -> overlaps(network, pool));
  }

  private static boolean overlaps(NetworkSpec network, Subnet pool) {
    return switch (network) {
      case NetworkSpec.Overlay overlay -> overlay.subnet().filter(pool::overlaps).isPresent();
      case NetworkSpec.Macvlan macvlan -> pool.overlaps(macvlan.subnet());
    };
  }
}
