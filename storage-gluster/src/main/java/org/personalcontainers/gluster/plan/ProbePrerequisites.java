package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;

/** Checks the host configuration that a peer probe requires. */
record ProbePrerequisites(PlanningInput input, PoolView pool) {
  /** glusterd accepts commands from anywhere, so the firewall must be in place first. */
  Optional<Reason> findBlocker(NodeName coordinator, NodeName node) {
    List<NodeName> both = List.of(coordinator, node);
    Optional<String> missing =
        pool.members().stream()
            .filter(member -> !hasHostEntries(member))
            .findFirst()
            .map(member -> "the hosts file to be updated on " + member)
            .or(
                () ->
                    first(both, this::lacksFirewall)
                        .map(member -> "the firewall to be configured on " + member))
            .or(
                () ->
                    first(both, member -> !isGlusterdConfigured(member))
                        .map(
                            member ->
                                "the GlusterFS service (glusterd) to be configured on " + member));
    return missing.map(Reason.Prerequisite::new);
  }

  private static Optional<NodeName> first(List<NodeName> nodes, Predicate<NodeName> condition) {
    return nodes.stream().filter(condition).findFirst();
  }

  private boolean lacksFirewall(NodeName member) {
    return input.spec().firewall() == FirewallMode.ON
        && host(member).filter(host -> host.firewall().isPresent()).isEmpty();
  }

  private Optional<HostStatus> host(NodeName member) {
    return input.known(member, NodeStatus::host);
  }

  /**
   * Configuring the unit restarts glusterd, and a restart during a probe leaves an incomplete peer.
   */
  private boolean isGlusterdConfigured(NodeName member) {
    return input.observations().get(member) instanceof Observation.Reachable(var status, var jobs)
        && jobs.stream().noneMatch(job -> job.step() instanceof HostStep.ConfigureGlusterd)
        && status
            .host()
            .ifKnown()
            .filter(host -> host.glusterd() == HostStatus.GlusterdUnit.CONFIGURED)
            .isPresent();
  }

  /** An unreachable node does not take part in the probe unless it is already a peer. */
  private boolean hasHostEntries(NodeName member) {
    Optional<NodeStatus> status = input.status(member);
    return status.isEmpty()
        || status.get().host().ifKnown().filter(this::resolvesAllMembers).isPresent();
  }

  private boolean resolvesAllMembers(HostStatus host) {
    return pool.members().stream().allMatch(member -> resolves(host, member));
  }

  /**
   * The entry must have the address from the spec. For a node that is no longer in the spec, any
   * address is accepted.
   */
  private boolean resolves(HostStatus host, NodeName member) {
    IpAddress entry = host.hosts().get(member);
    NodeSpec desired = input.spec().nodes().get(member);
    return entry != null && (desired == null || desired.address().equals(entry));
  }
}
