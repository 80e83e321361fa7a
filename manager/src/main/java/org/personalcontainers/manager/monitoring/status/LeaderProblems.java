package org.personalcontainers.manager.monitoring.status;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.planner.DesiredManagers;
import org.personalcontainers.manager.control.reconciler.RetryingStepTracker;
import org.personalcontainers.manager.control.state.ClusterAccess;

/**
 * What keeps the leader from making progress, and is not part of the plan. Health checks report it.
 *
 * @param stuck steps that require manual action; clients stop waiting for them
 * @param delayed steps that are retried and can still succeed; clients keep waiting
 * @param managers the problem of each manager that does not work although its node does
 * @param ioErrors the node on which each block volume recently failed
 */
public record LeaderProblems(
    Map<NodeStep, StepResult.Blocked> stuck,
    Map<NodeStep, StepResult.Retry> delayed,
    SortedMap<NodeName, ManagerProblem> managers,
    Map<BlockVolumeName, NodeName> ioErrors) {

  /** Why a manager does not work. The reason can differ between attempts. */
  public record ManagerProblem(Kind kind, Optional<String> reason) {
    /** The kinds of problems. */
    public enum Kind {
      /** The leader is about to add it to the Raft group. */
      MISSING,
      /** It is a Raft member, so restarting another manager could lose quorum. */
      UNREACHABLE,
      /** It is the leader, but cannot reconcile. */
      STALLED
    }
  }

  public static LeaderProblems of(PlanningInput input, ClusterAccess cluster, NodeName self) {
    SortedMap<NodeName, String> reasons = cluster.unreachableManagers();
    SortedMap<NodeName, ManagerProblem> managers = new TreeMap<>();
    for (NodeName node : missingManagers(input, cluster.raftMembers())) {
      managers.put(
          node,
          new ManagerProblem(ManagerProblem.Kind.MISSING, Optional.ofNullable(reasons.get(node))));
    }
    cluster
        .followers()
        .forEach((member, progress) -> {
          NodeName node = member.node();
          if (ManagerView.isUnreachable(progress) && input.status(node).isPresent()) {
            managers.put(
                node,
                new ManagerProblem(
                    ManagerProblem.Kind.UNREACHABLE, Optional.ofNullable(reasons.get(node))));
          }
        });
    Optional<String> stall = cluster.stallReason();
    stall.ifPresent(
        _ -> managers.put(self, new ManagerProblem(ManagerProblem.Kind.STALLED, stall)));
    return new LeaderProblems(cluster.stuck(), cluster.delayed(), managers, cluster.ioErrors());
  }

  /**
   * Two members tolerate no more failures than one, so the leader adds members only when all
   * desired ones are reachable and no unmanaged node is a member.
   */
  private static List<NodeName> missingManagers(PlanningInput input, Collection<NodeName> members) {
    Collection<NodeName> desired = DesiredManagers.of(input, members);
    return desired.stream().allMatch(node -> input.status(node).isPresent())
            && DesiredManagers.unlisted(input, members).isEmpty()
        ? desired.stream().filter(node -> !members.contains(node)).toList()
        : List.of();
  }

  /** Clients wait neither for steps that make no progress nor for heals, which can take hours. */
  boolean countsAsWork(Step step) {
    return !(step instanceof VolumeStep.HealVolume)
        && Stream.concat(stuck.keySet().stream(), delayed.keySet().stream())
            .noneMatch(failing -> RetryingStepTracker.relatedSteps(failing).contains(step));
  }

  /** Describes the node's delayed steps. */
  Stream<String> retries(NodeName node) {
    return delayed.entrySet().stream()
        .filter(entry -> entry.getKey().node().equals(node))
        .map(entry -> "retrying: " + entry.getKey().action() + ": " + entry.getValue().problem())
        .sorted();
  }
}
