package org.personalcontainers.manager.control.planner;

import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.NetworkName;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.WriteLedger;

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
}
