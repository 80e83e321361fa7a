package org.personalcontainers.manager.status;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.cluster.ClusterAccess;
import org.personalcontainers.manager.planner.DesiredManagers;

/** Compares the actual Raft members with the desired ones. */
public final class RaftMemberWarnings {
  private static final String MISSING = " does not have a copy of the cluster state yet";
  private static final String UNREACHABLE = " is unreachable";

  private static final String STALLED = " is the leader but cannot reconcile";

  private RaftMemberWarnings() {}

  /**
   * Reports the managers that the leader is about to add. Two members tolerate no more failures
   * than one, so the leader starts only when all desired members are reachable and no unmanaged
   * node is a member.
   */
  static List<PlanResponse.Wait> missing(PlanningInput input, ClusterAccess cluster) {
    Collection<NodeName> raftMembers = cluster.raftMembers();
    SortedMap<NodeName, String> unreachableReasons = cluster.unreachableManagers();
    Collection<NodeName> desired = DesiredManagers.of(input, raftMembers);
    boolean allReachable =
        desired.stream()
            .allMatch(node -> input.observations().get(node) instanceof Observation.Reachable);
    return allReachable && DesiredManagers.unlisted(input, raftMembers).isEmpty()
        ? desired.stream()
            .filter(node -> !raftMembers.contains(node))
            .map(node -> warning(node, MISSING, reason(unreachableReasons, node).orElse("")))
            .toList()
        : List.of();
  }

  /**
   * Reports Raft members that are unreachable although their node is reachable, as after a failed
   * upgrade. Upgrading the next manager could then lose quorum.
   */
  static List<PlanResponse.Wait> unreachable(PlanningInput input, ClusterAccess cluster) {
    SortedMap<NodeName, String> unreachableReasons = cluster.unreachableManagers();
    return cluster.followers().entrySet().stream()
        .filter(follower -> ManagerView.isUnreachable(follower.getValue()))
        .map(follower -> follower.getKey().node())
        .filter(node -> input.status(node).isPresent())
        .map(node -> warning(node, UNREACHABLE, reason(unreachableReasons, node).orElse("")))
        .toList();
  }

  static PlanResponse.Wait stalled(NodeName leader, String reason) {
    return warning(leader, STALLED, ": " + reason);
  }

  /** Returns whether the wait is one of these warnings. */
  public static boolean matches(PlanResponse.Wait wait) {
    return withoutReasonIfWarning(wait).isPresent();
  }

  private static Optional<String> reason(
      SortedMap<NodeName, String> unreachableReasons, NodeName node) {
    return Optional.ofNullable(unreachableReasons.get(node)).map(reason -> ": " + reason);
  }

  /** Strips the reason, which can differ between attempts without the status changing. */
  static PlanResponse.Wait withoutReason(PlanResponse.Wait warning) {
    return withoutReasonIfWarning(warning).orElse(warning);
  }

  private static Optional<PlanResponse.Wait> withoutReasonIfWarning(PlanResponse.Wait warning) {
    return warning.node().stream()
        .flatMap(
            node ->
                Stream.of(MISSING, UNREACHABLE, STALLED).map(problem -> warning(node, problem, "")))
        .filter(bare -> warning.text().startsWith(bare.text()))
        .findFirst();
  }

  private static PlanResponse.Wait warning(NodeName node, String problem, String reason) {
    return new PlanResponse.Wait(
        PlanResponse.Kind.NODE,
        "managers",
        Optional.of(node),
        "the manager on " + node + problem + reason,
        Optional.empty());
  }
}
