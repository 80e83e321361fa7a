package org.personalcontainers.manager.control.planner;

import java.util.Optional;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.step.SwarmStep;

/**
 * Plans the swarm-scoped macvlan network, which only refers by name to a config-only network on
 * each node.
 */
record SwarmScopedMacvlanPlanner(SwarmView view, MacvlanNodeEligibility coverage) {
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
    return new SwarmNetwork.Macvlan(macvlan().name(), MacvlanPlanner.configurationName(macvlan()));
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
        .map(
            manager ->
                new Reason.Prerequisite(
                    "the network's per-node configuration to be created on " + manager.node()))
        .ifPresent(reason -> builder.addWaiting(subject(), reason));
  }
}
