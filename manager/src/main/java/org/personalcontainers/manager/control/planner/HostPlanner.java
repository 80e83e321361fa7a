package org.personalcontainers.manager.control.planner;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.InternalIngressStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.gluster.plan.StorageTlsPlanner;

/**
 * Plans the hosts file, firewall, glusterd unit, internal entry point, keepalived and NAS shares of
 * every node.
 */
final class HostPlanner implements ResourcePlanner {

  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    SortedMap<NodeName, IpAddress> hosts = desiredHosts(input);
    SortedSet<IpAddress> addresses = clusterAddresses(input, hosts);
    for (NodeSpec node : input.spec().nodes().values()) {
      input
          .status(node.name())
          .ifPresentOrElse(
              status -> compare(input, status, withOwnEntry(hosts, node), addresses, builder),
              () ->
                  builder.addWaiting(
                      PlanSubject.Kind.NODE.named(node.name()), node.name(), unreachable()));
    }
  }

  /** A lost node that was admitted again must still resolve its own name. */
  private static SortedMap<NodeName, IpAddress> withOwnEntry(
      SortedMap<NodeName, IpAddress> hosts, NodeSpec node) {
    return node.address().equals(hosts.get(node.name()))
        ? hosts
        : SortedCopies.with(hosts, node.name(), node.address());
  }

  private static Reason unreachable() {
    return new Reason.Unreachable("the agent does not respond, so the node's state is unknown");
  }

  private static void compare(
      PlanningInput input,
      NodeStatus status,
      SortedMap<NodeName, IpAddress> hosts,
      SortedSet<IpAddress> addresses,
      PlanBuilder builder) {
    switch (status.host()) {
      case Fact.Unknown<HostStatus>(String reason) ->
          builder.addWaiting(
              PlanSubject.Kind.HOSTS_FILE.unnamed(), status.node(), new Reason.Unknown(reason));
      case Fact.Known<HostStatus>(HostStatus observed) -> {
        compareFirewall(input, status.node(), observed, addresses, builder);
        if (!observed.hosts().equals(hosts)) {
          builder.add(
              PlanSubject.Kind.HOSTS_FILE.unnamed(), new HostStep.WriteHosts(status.node(), hosts));
        }
        Optional<InternalIngress> internal = input.spec().ingress().internalOn(status.node());
        if (!observed.internalIngress().map(InternalIngressStatus::config).equals(internal)) {
          builder.add(
              PlanSubject.Kind.INTERNAL_INGRESS.unnamed(),
              new HostStep.ConfigureInternalIngress(status.node(), internal));
        }
        compareVip(input, status.node(), observed, builder);
        compareShares(input, status.node(), observed, builder);
        if (usesGluster(input) && observed.glusterd() != HostStatus.GlusterdUnit.CONFIGURED) {
          configureGlusterd(input, status, builder);
        }
      }
    }
  }

  private static void compareShares(
      PlanningInput input, NodeName node, HostStatus observed, PlanBuilder builder) {
    SortedSet<ShareName> names = new TreeSet<>(input.spec().sharesOrNone().keySet());
    names.addAll(observed.sharesOrNone().keySet());
    for (ShareName name : names) {
      Optional<ShareSpec> desired = Optional.ofNullable(input.spec().sharesOrNone().get(name));
      if (!Optional.ofNullable(observed.sharesOrNone().get(name))
          .map(ShareStatus::config)
          .equals(desired)) {
        builder.add(
            PlanSubject.Kind.SHARE.named(name), new HostStep.ConfigureShare(node, name, desired));
      }
    }
  }

  private static void compareVip(
      PlanningInput input, NodeName node, HostStatus observed, PlanBuilder builder) {
    boolean hasIngress =
        StackCatalogue.INGRESS_STACKS.stream()
            .anyMatch(name -> input.stacks().get(name) instanceof DesiredStack.Running);
    Optional<FloatingAddress> desired =
        FloatingAddress.of(input.spec(), node, hasIngress).filter(_ -> !input.drains(node));
    if (!observed.vip().map(HostStatus.Vip::config).equals(desired)
        || observed.vip().filter(it -> !it.running()).isPresent()) {
      builder.add(
          PlanSubject.Kind.FLOATING_ADDRESS.unnamed(),
          new HostStep.ConfigureVip(
              node, desired, desired.filter(it -> !input.mayHoldVip(it.address())).isPresent()));
    }
  }

  /**
   * Only a new glusterd waits for the firewall. A running one is exposed anyway, and an existing
   * pool needs its peers.
   */
  private static void configureGlusterd(
      PlanningInput input, NodeStatus status, PlanBuilder builder) {
    NodeName node = status.node();
    boolean running =
        status.pool().ifKnown().isPresent() || input.ledger().peers().containsKey(node);
    Optional<Reason> blocker = running ? Optional.empty() : missingFirewall(input, node);
    if (status.pool().ifKnown().isEmpty() && StorageTlsPlanner.wouldFailHandshakes(input, node)) {
      blocker = Optional.of(new Reason.Prerequisite("storage TLS to be set up on " + node));
    }
    blocker.ifPresentOrElse(
        reason -> builder.addWaiting(PlanSubject.Kind.GLUSTERD.unnamed(), node, reason),
        () ->
            builder.add(PlanSubject.Kind.GLUSTERD.unnamed(), new HostStep.ConfigureGlusterd(node)));
  }

  /** Swarm and Gluster accept connections from anywhere, so the firewall must be in place first. */
  static Optional<Reason> missingFirewall(PlanningInput input, NodeName node) {
    if (input.spec().firewall() == FirewallMode.OFF) {
      return Optional.empty();
    }
    Fact<HostStatus> host =
        input
            .status(node)
            .map(NodeStatus::host)
            .orElseGet(() -> Fact.unknown("the agent does not respond"));
    return switch (host) {
      case Fact.Unknown<HostStatus>(String reason) -> Optional.of(new Reason.Unknown(reason));
      case Fact.Known<HostStatus>(HostStatus observed) ->
          observed.firewall().isPresent()
              ? Optional.empty()
              : Optional.of(new Reason.Prerequisite("the firewall to be configured on " + node));
    };
  }

  private static void compareFirewall(
      PlanningInput input,
      NodeName node,
      HostStatus observed,
      SortedSet<IpAddress> addresses,
      PlanBuilder builder) {
    switch (input.spec().firewall()) {
      case ON -> {
        SortedSet<IpAddress> desired = allowedAddresses(input, observed, addresses);
        if (!observed.firewall().filter(desired::equals).isPresent()) {
          builder.add(
              PlanSubject.Kind.FIREWALL.unnamed(), new HostStep.WriteFirewall(node, desired));
        }
      }
      case OFF -> {
        if (observed.firewall().isPresent()) {
          builder.add(PlanSubject.Kind.FIREWALL.unnamed(), new HostStep.RemoveFirewall(node));
        }
      }
    }
  }

  private static SortedSet<IpAddress> clusterAddresses(
      PlanningInput input, SortedMap<NodeName, IpAddress> hosts) {
    TreeSet<IpAddress> addresses = new TreeSet<>(input.allowedAddresses());
    addresses.addAll(hosts.values());
    addresses.remove(IpAddress.UNROUTABLE);
    return SortedCopies.copy(addresses);
  }

  /** While the swarm members are unknown, addresses are only added and never removed. */
  private static SortedSet<IpAddress> allowedAddresses(
      PlanningInput input, HostStatus observed, SortedSet<IpAddress> addresses) {
    if (input.areMembersKnown() || observed.firewall().isEmpty()) {
      return addresses;
    }
    TreeSet<IpAddress> merged = new TreeSet<>(observed.firewall().get());
    merged.addAll(addresses);
    return SortedCopies.copy(merged);
  }

  private static boolean usesGluster(PlanningInput input) {
    return input.spec().storage().driver() == StorageSpec.Driver.GLUSTER;
  }

  /**
   * Returns all nodes in the spec plus former nodes that are still Gluster peers, because the pool
   * must resolve their names.
   */
  private static SortedMap<NodeName, IpAddress> desiredHosts(PlanningInput input) {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    for (NodeName peer : input.ledger().peers().keySet()) {
      if (input.isRemoved(peer)) {
        hosts.put(peer, IpAddress.UNROUTABLE);
      } else if (!input.spec().nodes().containsKey(peer)) {
        retainEntry(input, peer, hosts);
      }
    }
    input.spec().nodes().values().forEach(node -> hosts.put(node.name(), node.address()));
    input.ledger().lostNodes().forEach(node -> hosts.put(node, IpAddress.UNROUTABLE));
    return SortedCopies.copy(hosts);
  }

  private static void retainEntry(
      PlanningInput input, NodeName peer, SortedMap<NodeName, IpAddress> hosts) {
    for (NodeStatus status : input.statuses().values()) {
      status
          .host()
          .ifKnown()
          .map(observed -> observed.hosts().get(peer))
          .ifPresent(address -> hosts.putIfAbsent(peer, address));
    }
  }
}
