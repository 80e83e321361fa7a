package org.personalcontainers.core.check;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;

/**
 * Checks that a plan that changes the set of managers leaves an odd number, counting jobs that are
 * already running. An even number is only a violation if the plan changes the set.
 */
final class ManagerCountRules {
  private final ValidationContext context;
  private final ViolationCollector violations;
  private final Set<SwarmNodeId> managers = new HashSet<>();
  private final Set<NodeName> joining = new HashSet<>();

  ManagerCountRules(ValidationContext context, ViolationCollector violations) {
    this.context = context;
    this.violations = violations;
  }

  /** Ignores steps that are already running, because dispatching them again has no effect. */
  void check(List<Step> steps) {
    Set<Step> running = new HashSet<>();
    context.jobs().forEach(job -> running.add(job.step()));
    List<Step> newSteps = steps.stream().filter(step -> !running.contains(step)).toList();
    if (changesManagers(newSteps)) {
      collectManagers();
      context.jobs().forEach(this::applyJob);
      newSteps.forEach(this::apply);
      checkCount(newSteps.stream().filter(ManagerCountRules::changesManagers).toList());
    }
  }

  private static boolean changesManagers(List<Step> steps) {
    for (Step step : steps) {
      if (changesManagers(step)) {
        return true;
      }
    }
    return false;
  }

  private static boolean changesManagers(Step step) {
    return step instanceof DaemonStep.InitSwarm
        || step instanceof MemberStep.PromoteNode
        || step instanceof MemberStep.DemoteNode
        || (step instanceof DaemonStep.JoinSwarm join && join.role() == SwarmRole.MANAGER);
  }

  /**
   * Collects the managers in the newest swarm view, and nodes that report being managers but are
   * not in the view yet.
   */
  private void collectManagers() {
    Optional<SwarmStatus> view = context.swarm();
    view.ifPresent(cluster -> cluster.nodes().values().forEach(this::collect));
    for (NodeStatus status : context.statuses()) {
      reportedManagerId(status)
          .filter(id -> view.isEmpty() || !view.get().nodes().containsKey(id))
          .ifPresent(managers::add);
    }
  }

  private void collect(SwarmNode member) {
    if (member.role() == SwarmRole.MANAGER) {
      managers.add(member.id());
    }
  }

  /** Returns the node's ID if it reports being a manager of the cluster's swarm. */
  private Optional<SwarmNodeId> reportedManagerId(NodeStatus status) {
    return status.swarm()
                instanceof
                Fact.Known<SwarmMembership>(SwarmMembership.Member(var id, var role, var swarm, _))
            && role == SwarmRole.MANAGER
            && swarm.isPresent()
            && swarm.equals(context.swarmId())
        ? Optional.of(id)
        : Optional.empty();
  }

  /** A running init or join that has already taken effect is not counted a second time. */
  private void applyJob(AgentJob job) {
    boolean completed =
        job.step() instanceof SwarmStep swarmStep
            && (swarmStep instanceof DaemonStep.InitSwarm
                || swarmStep instanceof DaemonStep.JoinSwarm)
            && (isMember(swarmStep.node()) || isManagerInView(swarmStep.node()));
    if (!completed) {
      apply(job.step());
    }
  }

  /**
   * Returns whether the node is a swarm member. Its role then comes from the swarm view, not from
   * the join step.
   */
  private boolean isMember(NodeName node) {
    return context
        .status(node)
        .filter(status ->
            status.swarm() instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member reported))
        .isPresent();
  }

  /** Covers the case where the node was observed before its join and the swarm manager after it. */
  private boolean isManagerInView(NodeName node) {
    return context.swarm().stream()
        .flatMap(cluster -> cluster.nodes().values().stream())
        .anyMatch(member ->
            member.hostname().equals(node)
                && member.role() == SwarmRole.MANAGER
                && !member.isDown());
  }

  private void apply(Step step) {
    if (step instanceof DaemonStep.InitSwarm init) {
      joining.add(init.node());
    } else if (step instanceof DaemonStep.JoinSwarm join && join.role() == SwarmRole.MANAGER) {
      joining.add(join.node());
    } else if (step instanceof MemberStep.PromoteNode promote) {
      managers.add(promote.member());
    } else if (step instanceof MemberStep.DemoteNode demote) {
      managers.remove(demote.member());
    } else if (step instanceof DaemonStep.LeaveSwarm leave && isUnknownToSwarm(leave)) {
      managers.remove(leave.expected());
    }
  }

  /**
   * Returns whether the node reports being a manager of the swarm but the swarm does not list it.
   */
  private boolean isUnknownToSwarm(DaemonStep.LeaveSwarm leave) {
    return context.swarm().filter(view -> view.node(leave.expected()).isEmpty()).isPresent();
  }

  private void checkCount(List<Step> changes) {
    int count = managers.size() + joining.size();
    if (count % 2 == 0 && !isTransitional(changes, count)) {
      violations.add(PlanInvariant.EVEN_MANAGERS, "the plan leaves " + count + " managers");
    }
  }

  /**
   * Returns whether an even count is a necessary intermediate state. A plan has at most one
   * demotion, so a shrinking set passes through even counts. Replacing the only manager briefly
   * needs two. A rolled-back or removed manager is demoted regardless of the count.
   */
  private boolean isTransitional(List<Step> changes, int count) {
    return changes.stream().allMatch(this::isRequiredDemotion) || isResizing(changes, count);
  }

  private boolean isRequiredDemotion(Step step) {
    return step instanceof MemberStep.DemoteNode demote
        && (context.isRemoved(demote.name()) || isRolledBack(demote));
  }

  private boolean isRolledBack(MemberStep.DemoteNode demote) {
    return context
        .status(demote.name())
        .filter(status ->
            status.swarm()
                    instanceof Fact.Known<SwarmMembership>(SwarmMembership.RolledBack(var id, _))
                && id.equals(demote.member()))
        .isPresent();
  }

  private boolean isResizing(List<Step> changes, int count) {
    return switch (context.spec().managers()) {
      case ManagerSelection.Auto auto ->
          shrinks(changes, count, ManagerSelection.countFor(context.spec().nodes().size()));
      case ManagerSelection.Listed(var listed) ->
          shrinks(changes, count, listed.size())
              || (count == 2 && listed.size() == 1 && promotes(changes, listed.first()));
    };
  }

  private static boolean shrinks(List<Step> changes, int count, int desired) {
    return count > desired && changes.stream().anyMatch(MemberStep.DemoteNode.class::isInstance);
  }

  private static boolean promotes(List<Step> changes, NodeName desired) {
    return changes.getFirst() instanceof MemberStep.PromoteNode promote
        ? promote.name().equals(desired)
        : changes.getFirst() instanceof DaemonStep.JoinSwarm join && join.node().equals(desired);
  }
}
