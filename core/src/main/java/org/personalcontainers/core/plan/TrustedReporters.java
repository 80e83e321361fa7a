package org.personalcontainers.core.plan;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NodeName;

/**
 * Selects the nodes whose swarm reports are trusted. An attacker with root on a worker can make its
 * agent report anything, for example that it is a swarm manager and should receive the managers'
 * secrets. Only nodes that already have those secrets are trusted, along with the nodes that they
 * report as swarm managers.
 *
 * @param raftMembers the nodes that are Raft members; if empty, all nodes are trusted
 */
record TrustedReporters(
    ClusterSpec spec, SortedMap<NodeName, NodeStatus> statuses, SortedSet<NodeName> raftMembers) {
  SortedMap<NodeName, SwarmStatus> filter(SortedMap<NodeName, SwarmStatus> views) {
    SortedMap<NodeName, SwarmStatus> alwaysTrusted = new TreeMap<>(views);
    alwaysTrusted.keySet().removeIf(node -> !isAlwaysTrusted(node));
    if (raftMembers.isEmpty()
        || (alwaysTrusted.isEmpty() && noRaftMemberManagesSwarm(views.values()))) {
      return views;
    }
    SortedMap<NodeName, SwarmStatus> trusted = new TreeMap<>(views);
    trusted
        .keySet()
        .removeIf(node ->
            !alwaysTrusted.containsKey(node) && !isReportedAsManager(node, alwaysTrusted.values()));
    return trusted;
  }

  /** Raft members are trusted, and so are nodes that the operator lists as managers. */
  private boolean isAlwaysTrusted(NodeName node) {
    return raftMembers.contains(node)
        || (spec.managers() instanceof ManagerSelection.Listed(var listed)
            && listed.contains(node));
  }

  private static boolean isReportedAsManager(NodeName node, Collection<SwarmStatus> views) {
    return views.stream()
        .flatMap(view -> view.nodes().values().stream())
        .anyMatch(member -> member.role() == SwarmRole.MANAGER && member.hostname().equals(node));
  }

  /**
   * Requires reports from a majority of the Raft members, because the role of an unreachable one is
   * unknown.
   */
  private boolean noRaftMemberManagesSwarm(Collection<SwarmStatus> ownViews) {
    List<NodeStatus> reachable =
        statuses.values().stream().filter(status -> raftMembers.contains(status.node())).toList();
    return reachable.size() * 2 > raftMembers.size()
        && reachable.stream()
            .noneMatch(raftMember ->
                mightBeSwarmManager(raftMember) && !isInOtherSwarm(raftMember, ownViews));
  }

  /** A node that still manages another swarm will not report on this one. */
  private static boolean isInOtherSwarm(NodeStatus raftMember, Collection<SwarmStatus> ownViews) {
    return raftMember.swarm() instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member member)
        && member
            .swarm()
            .filter(other -> ownViews.stream().noneMatch(view -> view.id().equals(other)))
            .isPresent();
  }

  /**
   * A swarm manager reports again once the swarm has a leader. Until then, no other node is trusted
   * in its place.
   */
  private static boolean mightBeSwarmManager(NodeStatus raftMember) {
    return switch (raftMember.swarm()) {
      case Fact.Unknown<SwarmMembership> unknown -> true;
      case Fact.Known<SwarmMembership>(SwarmMembership.Member member) ->
          member.role() == SwarmRole.MANAGER;
      case Fact.Known<SwarmMembership>(SwarmMembership.ClockSkew clockSkew) -> true;
      case Fact.Known<SwarmMembership>(SwarmMembership.Inactive inactive) -> false;
      case Fact.Known<SwarmMembership>(SwarmMembership.Pending pending) -> false;
      case Fact.Known<SwarmMembership>(SwarmMembership.RolledBack rolledBack) -> false;
    };
  }
}
