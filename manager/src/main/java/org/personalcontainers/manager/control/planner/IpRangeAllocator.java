package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.Subnet;

/**
 * Splits the address pool of a macvlan network into one range per node. An allocated range is never
 * reassigned.
 */
final class IpRangeAllocator {
  /** The pool is split into at least this many ranges, so that the cluster can grow. */
  private static final int MIN_RANGES = 4;

  /** A range has at most four addresses, so that a large pool serves many nodes. */
  private static final int RANGE_HOST_BITS = 2;

  private final Subnet pool;
  private final int maxPrefix;
  private final Set<Subnet> allocated;
  private final List<NodeName> nodesWithoutRange;
  private final Iterator<Subnet> candidates;

  IpRangeAllocator(NetworkSpec.Macvlan macvlan, PlanningInput input) {
    this.pool = macvlan.pool();
    this.maxPrefix = pool.base().isIpv4() ? 32 : 128;
    this.allocated = new HashSet<>(input.ledger().ranges(macvlan.name()).values());
    this.nodesWithoutRange =
        input.spec().nodes().keySet().stream()
            .filter(node -> !input.ledger().ranges(macvlan.name()).containsKey(node))
            .toList();
    this.candidates = split(initialPrefix(input.spec().nodes().size())).iterator();
  }

  List<NodeName> nodesWithoutRange() {
    return nodesWithoutRange;
  }

  Optional<Subnet> next() {
    return candidates.hasNext() ? Optional.of(candidates.next()) : Optional.empty();
  }

  /** Returns the prefix length of the largest range size that fits all nodes into an empty pool. */
  private int initialPrefix(int nodes) {
    int rangeCount = Math.max(MIN_RANGES, nodes);
    int prefix = Math.max(pool.prefix(), maxPrefix - RANGE_HOST_BITS);
    while (prefix < maxPrefix && pool.subrangeCount(prefix) < rangeCount) {
      prefix++;
    }
    return prefix;
  }

  /**
   * Existing ranges can have a different size. They are kept, and new ranges are allocated around
   * them.
   */
  private List<Subnet> split(int initialPrefix) {
    int prefix = initialPrefix;
    List<Subnet> free = freeRanges(prefix);
    while (free.size() < nodesWithoutRange.size() && prefix < maxPrefix) {
      prefix++;
      free = freeRanges(prefix);
    }
    return free;
  }

  /** Returns one free range per node that needs one, or fewer if the pool runs out. */
  private List<Subnet> freeRanges(int prefix) {
    boolean sameSize = allocated.stream().allMatch(range -> range.prefix() == prefix);
    int rangeCount = pool.subrangeCount(prefix);
    List<Subnet> free = new ArrayList<>();
    for (int index = 0; index < rangeCount && free.size() < nodesWithoutRange.size(); index++) {
      Subnet candidate = pool.subrange(prefix, index);
      if (sameSize
          ? !allocated.contains(candidate)
          : allocated.stream().noneMatch(candidate::overlaps)) {
        free.add(candidate);
      }
    }
    return free;
  }
}
