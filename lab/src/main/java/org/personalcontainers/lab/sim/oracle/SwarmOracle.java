package org.personalcontainers.lab.sim.oracle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.lab.sim.oracle.Deviation.Subject;

/** Compares each swarm manager's view with the spec and with the status of each node. */
final class SwarmOracle {
  private static final Subject SWARM = new Subject.Swarm();

  private final ClusterSpec spec;
  private final SortedMap<NodeName, NodeStatus> machines;
  private final List<Deviation> deviations = new ArrayList<>();

  SwarmOracle(ClusterSpec spec, SortedMap<NodeName, NodeStatus> machines) {
    this.spec = spec;
    this.machines = machines;
  }

  List<Deviation> check() {
    List<SwarmStatus> views =
        machines.values().stream().flatMap(s -> s.cluster().ifKnown().stream()).distinct().toList();
    expect(SWARM, !views.isEmpty(), "no machine is a swarm manager with a leader");
    views.forEach(this::check);
    return deviations;
  }

  private void check(SwarmStatus view) {
    expect(
        SWARM,
        view.heartbeat().equals(spec.failover().heartbeat()),
        "the heartbeat is " + view.heartbeat());
    machines.values().forEach(status -> checkMember(view, status));
    if (machines.keySet().containsAll(spec.nodes().keySet())) {
      view.nodes().values().forEach(this::checkHostname);
    }
    checkManagers(view);
    spec.networks().values().forEach(network -> checkNetwork(view, network));
  }

  private void expect(Subject subject, boolean condition, String message) {
    if (!condition) {
      deviations.add(new Deviation(subject, message));
    }
  }

  private void checkMember(SwarmStatus view, NodeStatus status) {
    NodeName node = status.node();
    Optional<SwarmNode> member =
        status.swarm().ifKnown().stream()
            .filter(SwarmMembership.Member.class::isInstance)
            .map(SwarmMembership.Member.class::cast)
            .flatMap(membership -> view.node(membership.id()).stream())
            .findFirst();
    expect(SWARM, member.isPresent(), node + " is not a member of " + view.id());
    member.ifPresent(this::checkMember);
    List<SwarmNode> entries =
        view.nodes().values().stream().filter(n -> n.hostname().equals(node)).toList();
    expect(SWARM, entries.size() == 1, "the swarm lists " + node + " as " + entries);
  }

  /**
   * Checked only if all nodes are on, because a member without a hostname can belong to a node that
   * is off.
   */
  private void checkHostname(SwarmNode member) {
    expect(SWARM, !member.isUnregistered(), member.id() + " never reported its hostname");
  }

  private void checkMember(SwarmNode member) {
    Optional<NodeSpec> desired = Optional.ofNullable(spec.nodes().get(member.hostname()));
    NodeName name = member.hostname();
    expect(SWARM, desired.isPresent(), name + " is not in the spec");
    expect(SWARM, member.state() == SwarmNode.State.READY, name + " is " + member.state());
    expect(
        SWARM,
        desired.filter(node -> node.availability() == member.availability()).isPresent(),
        name + " has availability " + member.availability());
    expect(
        SWARM,
        desired.filter(node -> hasLabels(member, node)).isPresent(),
        name + " has labels " + member.labels());
  }

  private static boolean hasLabels(SwarmNode member, NodeSpec node) {
    return member.labels().entrySet().containsAll(node.labels().entrySet());
  }

  private void checkManagers(SwarmStatus view) {
    Set<NodeName> managers = new HashSet<>();
    for (SwarmNode node : view.nodes().values()) {
      if (node.role() == SwarmRole.MANAGER) {
        managers.add(node.hostname());
      }
    }
    Subject.Managers subject = managers(managers);
    boolean matchesSpec = subject.missing() == 0 && subject.surplus() == 0;
    expect(subject, matchesSpec, "the managers are " + managers);
  }

  private Subject.Managers managers(Set<NodeName> managers) {
    return switch (spec.managers()) {
      case ManagerSelection.Listed(var listed) ->
          new Subject.Managers(
              listed.size(), countMissing(listed, managers), countMissing(managers, listed));
      case ManagerSelection.Auto auto -> {
        int desired = desiredManagers(spec.nodes().size());
        int missing = desired - managers.size();
        yield new Subject.Managers(desired, Math.max(missing, 0), Math.max(-missing, 0));
      }
    };
  }

  private static int countMissing(Collection<NodeName> some, Collection<NodeName> others) {
    return (int) some.stream().filter(node -> !others.contains(node)).count();
  }

  private static int desiredManagers(int size) {
    if (size < 3) {
      return 1;
    }
    return size < 7 ? 3 : 5;
  }

  private void checkNetwork(SwarmStatus view, NetworkSpec network) {
    Optional<SwarmNetwork> observed = Optional.ofNullable(view.networks().get(network.name()));
    boolean matchesSpec =
        switch (network) {
          case NetworkSpec.Overlay overlay ->
              observed.filter(actual -> matches(overlay, actual)).isPresent();
          case NetworkSpec.Macvlan macvlan ->
              observed.filter(SwarmNetwork.Macvlan.class::isInstance).isPresent();
        };
    expect(
        new Subject.Network(network.name(), Optional.empty()),
        matchesSpec,
        "network " + network.name() + " is " + observed);
    if (network instanceof NetworkSpec.Macvlan macvlan) {
      checkRanges(macvlan);
    }
  }

  private static boolean matches(NetworkSpec.Overlay desired, SwarmNetwork observed) {
    return observed instanceof SwarmNetwork.Overlay overlay
        && overlay.attachable() == desired.attachable()
        && (desired.subnet().isEmpty() || desired.subnet().equals(overlay.subnet()));
  }

  /** Checks that each node has a range in the pool and that no two ranges overlap. */
  private void checkRanges(NetworkSpec.Macvlan macvlan) {
    TreeMap<NodeName, Subnet> ranges = new TreeMap<>();
    for (NodeStatus status : machines.values()) {
      range(status, macvlan).ifPresent(range -> ranges.put(status.node(), range));
      expect(
          new Subject.Network(macvlan.name(), Optional.of(status.node())),
          ranges.containsKey(status.node()),
          status.node() + " has no range of " + macvlan.name());
    }
    for (Map.Entry<NodeName, Subnet> one : ranges.entrySet()) {
      boolean valid =
          macvlan.pool().contains(one.getValue())
              && ranges.entrySet().stream().noneMatch(other -> overlaps(one, other));
      expect(
          new Subject.Network(macvlan.name(), Optional.of(one.getKey())),
          valid,
          one.getKey() + " has the range " + one.getValue() + " of " + ranges);
    }
  }

  private static boolean overlaps(
      Map.Entry<NodeName, Subnet> one, Map.Entry<NodeName, Subnet> other) {
    return !one.getKey().equals(other.getKey()) && one.getValue().overlaps(other.getValue());
  }

  private static Optional<Subnet> range(NodeStatus status, NetworkSpec.Macvlan macvlan) {
    return status.networks().ifKnown().stream()
        .flatMap(all -> all.values().stream())
        .filter(network -> network.parent().equals(macvlan.parent()))
        .map(MacvlanNodeConfig::range)
        .findFirst();
  }
}
