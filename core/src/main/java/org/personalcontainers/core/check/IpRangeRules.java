package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.PlanInvariant.RANGE_CONFLICT;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/**
 * Checks that macvlan ranges are inside their pool and do not overlap, and that the swarm's address
 * pool overlaps no address in the spec.
 */
record IpRangeRules(ValidationContext context, ViolationCollector violations) {
  private record Allocation(Step step, NetworkName network, NodeName node, Subnet range) {}

  void check(List<Step> steps) {
    for (Step step : steps) {
      if (step instanceof DaemonStep.InitSwarm init) {
        checkSwarmPool(init);
      }
    }
    checkMacvlans(steps);
  }

  private void checkSwarmPool(DaemonStep.InitSwarm init) {
    for (NodeSpec node : context.spec().nodes().values()) {
      if (init.pool().contains(node.address())) {
        violations.add(
            RANGE_CONFLICT, init, init.pool() + " contains the address of " + node.name());
      }
    }
    for (NetworkSpec network : context.spec().networks().values()) {
      subnet(network)
          .filter(init.pool()::overlaps)
          .ifPresent(subnet ->
              violations.add(
                  RANGE_CONFLICT,
                  init,
                  init.pool() + " overlaps " + subnet + " of network " + network.name()));
    }
  }

  private static Optional<Subnet> subnet(NetworkSpec network) {
    return switch (network) {
      case NetworkSpec.Overlay overlay -> overlay.subnet();
      case NetworkSpec.Macvlan macvlan -> Optional.of(macvlan.subnet());
    };
  }

  private void checkMacvlans(List<Step> steps) {
    List<Allocation> allocations = new ArrayList<>(0);
    for (Step step : steps) {
      if (step
          instanceof WriteLedger(LedgerEntry.RangeAllocated(var network, var node, var range))) {
        allocations.add(new Allocation(step, network, node, range));
      } else if (step instanceof SwarmStep.CreateMacvlanRange create) {
        context
            .macvlanSpec(create)
            .map(macvlan -> new Allocation(step, macvlan.name(), create.node(), create.range()))
            .ifPresent(allocations::add);
      }
    }
    allocations.forEach(this::checkPool);
    allocations.forEach(this::checkLedger);
    checkPairs(allocations);
  }

  private void checkPool(Allocation allocation) {
    if (context.spec().networks().get(allocation.network()) instanceof NetworkSpec.Macvlan macvlan
        && !macvlan.pool().contains(allocation.range())) {
      conflict(
          allocation,
          "this range for node %s is outside the pool %s of network %s"
              .formatted(allocation.node(), macvlan.pool(), allocation.network()));
    }
  }

  private void checkLedger(Allocation allocation) {
    for (Map.Entry<NodeName, Subnet> allocated :
        context.ledger().ranges(allocation.network()).entrySet()) {
      if (!allocated.getKey().equals(allocation.node())
          && allocated.getValue().overlaps(allocation.range())) {
        conflict(allocation, allocated.getKey() + " has " + allocated.getValue());
      }
    }
  }

  private void checkPairs(List<Allocation> allocations) {
    for (int i = 1; i < allocations.size(); i++) {
      for (Allocation earlier : allocations.subList(0, i)) {
        checkPair(earlier, allocations.get(i));
      }
    }
  }

  private void checkPair(Allocation earlier, Allocation later) {
    if (earlier.network().equals(later.network())
        && !earlier.node().equals(later.node())
        && earlier.range().overlaps(later.range())) {
      conflict(later, earlier.node() + " is being allocated " + earlier.range());
    }
  }

  private void conflict(Allocation allocation, String message) {
    violations.add(RANGE_CONFLICT, allocation.step(), allocation.range() + ": " + message);
  }
}
