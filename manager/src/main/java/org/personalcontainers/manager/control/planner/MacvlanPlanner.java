package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/**
 * Plans macvlan networks, which give containers LAN addresses. Each node gets its own range of the
 * pool in a config-only network; the swarm-scoped network refers to that network by name.
 */
final class MacvlanPlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    for (NetworkSpec network : input.spec().networks().values()) {
      switch (network) {
        case NetworkSpec.Overlay overlay -> {}
        case NetworkSpec.Macvlan macvlan -> plan(input, macvlan, builder);
      }
    }
  }

  private static void plan(PlanningInput input, NetworkSpec.Macvlan macvlan, PlanBuilder builder) {
    allocateRanges(input, macvlan, builder);
    MacvlanNodeEligibility coverage = new MacvlanNodeEligibility(input, macvlan);
    SortedMap<NodeName, Subnet> ranges = input.ledger().ranges(macvlan.name());
    for (NodeName node : input.spec().nodes().keySet()) {
      Optional<NodeStatus> status = input.status(node);
      Subnet range = ranges.get(node);
      if (range != null && !macvlan.subnet().contains(range)) {
        builder.addWaiting(
            PlanSubject.Kind.NETWORK.named(macvlan.name()), node, outsideSubnet(macvlan, range));
        continue;
      }
      if (range != null && !macvlan.pool().contains(range)) {
        builder.addWaiting(
            PlanSubject.Kind.NETWORK.named(macvlan.name()), node, outsidePool(macvlan, range));
      }
      if (status.isPresent() && range != null) {
        compareRange(coverage, status.get(), range, builder);
      }
    }
    input.swarm().ifPresent(view -> new SwarmScopedMacvlanPlanner(view, coverage).compare(builder));
  }

  private static void allocateRanges(
      PlanningInput input, NetworkSpec.Macvlan macvlan, PlanBuilder builder) {
    IpRangeAllocator allocator = new IpRangeAllocator(macvlan, input);
    for (NodeName node : allocator.nodesWithoutRange()) {
      allocator
          .next()
          .ifPresentOrElse(
              range ->
                  builder.add(
                      PlanSubject.Kind.NETWORK.named(macvlan.name()),
                      new WriteLedger(new LedgerEntry.RangeAllocated(macvlan.name(), node, range))),
              () ->
                  builder.addWaiting(
                      PlanSubject.Kind.NETWORK.named(macvlan.name()), node, exhausted(macvlan)));
    }
  }

  /**
   * Removing the config-only network does not help: it would be recreated with the old range in the
   * new subnet.
   */
  private static Reason outsideSubnet(NetworkSpec.Macvlan macvlan, Subnet range) {
    return new Reason.NeedsOperator(
        "the node's container IP range "
            + range
            + " is outside the network's subnet in cluster.yml",
        "give the network a new name in cluster.yml; when the old network is no longer in use, run:"
            + " docker network rm "
            + macvlan.name());
  }

  private static Reason outsidePool(NetworkSpec.Macvlan macvlan, Subnet range) {
    return new Reason.NeedsOperator(
        "the node's container IP range %s is outside the network's address pool %s"
            .formatted(range, macvlan.pool()),
        "an assigned range cannot change: in cluster.yml, set a pool that contains this range, or"
            + " give the network a new name");
  }

  private static Reason exhausted(NetworkSpec.Macvlan macvlan) {
    return new Reason.NeedsOperator(
        "pool %s of network %s has no free container IP range for this node"
            .formatted(macvlan.pool(), macvlan.name()),
        "give the network a larger pool in cluster.yml");
  }

  private static void compareRange(
      MacvlanNodeEligibility coverage, NodeStatus status, Subnet range, PlanBuilder builder) {
    PlanSubject subject = PlanSubject.Kind.NETWORK.named(coverage.macvlan().name());
    switch (status.networks()) {
      case Fact.Unknown<SortedMap<NetworkName, MacvlanNodeConfig>>(String reason) ->
          builder.addWaiting(subject, status.node(), new Reason.Unknown(reason));
      case Fact.Known<SortedMap<NetworkName, MacvlanNodeConfig>>(var networks) -> {
        MacvlanNodeConfig desired = configuration(coverage.macvlan(), range);
        MacvlanNodeConfig actual = networks.get(desired.name());
        if (actual != null && !actual.equals(desired)) {
          builder.addWaiting(subject, status.node(), mismatch(desired, actual));
        } else {
          coverage
              .missingParent(status)
              .ifPresent(problem -> builder.addWaiting(subject, status.node(), problem));
          if (actual == null && coverage.getsRange(status)) {
            builder.add(subject, creation(status.node(), desired));
          }
        }
      }
    }
  }

  private static MacvlanNodeConfig configuration(NetworkSpec.Macvlan macvlan, Subnet range) {
    return new MacvlanNodeConfig(
        configurationName(macvlan), macvlan.subnet(), macvlan.gateway(), macvlan.parent(), range);
  }

  static NetworkName configurationName(NetworkSpec.Macvlan macvlan) {
    return macvlan.config().orElseGet(() -> new NetworkName(macvlan.name() + "-range"));
  }

  private static SwarmStep creation(NodeName node, MacvlanNodeConfig desired) {
    return new SwarmStep.CreateMacvlanRange(
        node,
        desired.name(),
        desired.subnet(),
        desired.gateway(),
        desired.parent(),
        desired.range());
  }

  private static Reason mismatch(MacvlanNodeConfig desired, MacvlanNodeConfig actual) {
    return new Reason.NeedsOperator(
        "network %s exists but does not match cluster.yml: it has %s"
            .formatted(desired.name(), differences(desired, actual)),
        "to recreate it, stop the services that use it and run on that node: docker network rm "
            + desired.name());
  }

  private static String differences(MacvlanNodeConfig desired, MacvlanNodeConfig actual) {
    return Stream.of(
            difference("subnet", desired.subnet(), actual.subnet()),
            difference("gateway", desired.gateway(), actual.gateway()),
            difference("parent", desired.parent(), actual.parent()),
            difference("range", desired.range(), actual.range()))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
  }

  private static Optional<String> difference(String name, Object desired, Object actual) {
    return actual.equals(desired) ? Optional.empty() : Optional.of(name + " " + actual);
  }

  /**
   * Splits the address pool of a macvlan network into one range per node. An allocated range is
   * never reassigned.
   */
  static final class IpRangeAllocator {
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

    /**
     * Returns the prefix length of the largest range size that fits all nodes into an empty pool.
     */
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

  /**
   * Plans the swarm-scoped macvlan network, which only refers by name to a config-only network on
   * each node.
   */
  private record SwarmScopedMacvlanPlanner(SwarmView view, MacvlanNodeEligibility coverage) {
    void compare(PlanBuilder builder) {
      SwarmNetwork actual = view.cluster().networks().get(macvlan().name());
      if (actual == null) {
        subnetConflict()
            .ifPresentOrElse(
                conflict -> builder.addWaiting(subject(), conflict), () -> create(builder));
      } else if (!actual.equals(desired())) {
        builder.addWaiting(subject(), mismatch(actual));
      }
    }

    private NetworkSpec.Macvlan macvlan() {
      return coverage.macvlan();
    }

    private PlanSubject subject() {
      return PlanSubject.Kind.NETWORK.named(macvlan().name());
    }

    private SwarmNetwork.Macvlan desired() {
      return new SwarmNetwork.Macvlan(
          macvlan().name(), MacvlanPlanner.configurationName(macvlan()));
    }

    private Reason mismatch(SwarmNetwork actual) {
      return new Reason.NeedsOperator(
          "the network exists but does not match cluster.yml: it is "
              + OverlayNetworkPlanner.describe(actual),
          "to recreate it, stop the services that use it and run: docker network rm "
              + macvlan().name());
    }

    /** Docker cannot attach containers to a second network with the same subnet. */
    private Optional<Reason> subnetConflict() {
      return view.cluster().networks().values().stream()
          .filter(SwarmNetwork.Macvlan.class::isInstance)
          .map(SwarmNetwork.Macvlan.class::cast)
          .flatMap(other -> subnetConflict(other).stream())
          .findFirst();
    }

    private Optional<Reason> subnetConflict(SwarmNetwork.Macvlan other) {
      return coverage.input().statuses().values().stream()
          .flatMap(status -> configuration(other, status).stream())
          .map(MacvlanNodeConfig::subnet)
          .filter(macvlan().subnet()::overlaps)
          .findFirst()
          .map(subnet -> OverlayNetworkPlanner.subnetInUse(other.name(), subnet));
    }

    private static Optional<MacvlanNodeConfig> configuration(
        SwarmNetwork.Macvlan network, NodeStatus status) {
      return status.networks().ifKnown().map(networks -> networks.get(network.configuration()));
    }

    /** Swarm accepts the network only from a manager that has its config-only network. */
    private void create(PlanBuilder builder) {
      coverage
          .managers()
          .filter(manager -> configuration(desired(), manager).isPresent())
          .findFirst()
          .ifPresentOrElse(
              manager -> builder.add(subject(), creation(manager)), () -> await(builder));
    }

    private SwarmStep creation(NodeStatus manager) {
      return new SwarmStep.CreateMacvlan(manager.node(), view.cluster().id(), desired());
    }

    /**
     * If no manager will get the config-only network, the reason is already reported for each
     * manager.
     */
    private void await(PlanBuilder builder) {
      coverage
          .managers()
          .filter(coverage::getsRange)
          .findFirst()
          .map(manager ->
              new Reason.Prerequisite(
                  "the network's per-node configuration to be created on " + manager.node()))
          .ifPresent(reason -> builder.addWaiting(subject(), reason));
    }
  }
}
