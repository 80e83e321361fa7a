package org.personalcontainers.manager.control.planner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.NodeName;

/** Selects the nodes that should be managers. */
public final class DesiredManagers {
  /** How long an intended manager can be unreachable before the planner continues without it. */
  private static final Duration UNREACHABLE_TIMEOUT = Duration.ofMinutes(1);

  private DesiredManagers() {}

  /**
   * Returns the desired managers, which are the same for the swarm and for Raft. Until the swarm
   * exists, current managers keep their role.
   *
   * @param current the current managers
   */
  public static SequencedSet<NodeName> of(PlanningInput input, Collection<NodeName> current) {
    return names(
        input,
        input
            .swarm()
            .map(view -> stayingManagers(input, view.cluster().nodes().values()))
            .orElseGet(() -> current),
        unlisted(input, current));
  }

  private static Collection<NodeName> stayingManagers(
      PlanningInput input, Collection<SwarmNode> members) {
    return members.stream()
        .filter(member -> member.role() == SwarmRole.MANAGER)
        .filter(manager -> SwarmJoinPlanner.isStaying(input, manager))
        .map(SwarmNode::hostname)
        .sorted()
        .toList();
  }

  /**
   * Returns the desired managers in order of preference. In automatic mode, current managers come
   * first, then reachable nodes.
   */
  static SequencedSet<NodeName> names(PlanningInput input, Collection<NodeName> currentManagers) {
    return names(input, currentManagers, unlisted(input, currentManagers));
  }

  /** Unlisted managers count toward the total and are not replaced. */
  private static SequencedSet<NodeName> names(
      PlanningInput input, Collection<NodeName> currentManagers, Collection<NodeName> unlisted) {
    return switch (input.spec().managers()) {
      case ManagerSelection.Listed(var listed) -> new LinkedHashSet<>(listed);
      case ManagerSelection.Auto auto -> {
        List<NodeName> order = new ArrayList<>(currentManagers);
        order.retainAll(input.spec().nodes().keySet());
        input.spec().nodes().keySet().stream()
            .filter(node -> !isLost(input, node))
            .forEach(order::add);
        order.addAll(input.spec().nodes().keySet());
        int count = ManagerSelection.countFor(input.spec().nodes().size());
        SequencedSet<NodeName> chosen = new LinkedHashSet<>();
        order.stream().distinct().limit(Math.max(1, count - unlisted.size())).forEach(chosen::add);
        yield chosen;
      }
    };
  }

  /**
   * Returns the managers that are no longer in the spec but were not removed by the operator. They
   * stay managers.
   */
  public static List<NodeName> unlisted(PlanningInput input, Collection<NodeName> currentManagers) {
    return currentManagers.stream()
        .filter(node -> !input.spec().nodes().containsKey(node) && !input.isRemoved(node))
        .toList();
  }

  static boolean isLost(PlanningInput input, NodeName node) {
    if (input.ledger().lostNodes().contains(node)) {
      return true;
    }
    return input.observations().get(node)
            instanceof Observation.Unreachable(var reason, Duration steadyFor, _)
        && steadyFor.compareTo(UNREACHABLE_TIMEOUT) >= 0;
  }

  /**
   * Returns the nodes on which the swarm can be initialized: the listed managers, or any node in
   * automatic mode.
   */
  static Collection<NodeName> candidates(PlanningInput input) {
    return switch (input.spec().managers()) {
      case ManagerSelection.Listed(var listed) -> listed;
      case ManagerSelection.Auto auto -> input.spec().nodes().keySet();
    };
  }

  /**
   * Returns true if a demotion can complete. Swarm does not release a manager while most of the
   * others are down; if they are dead, it stays a manager forever.
   */
  static boolean canDemote(List<SwarmNode> others) {
    long up = others.stream().filter(SwarmNode::isReady).count();
    return up * 2 > others.size();
  }
}
