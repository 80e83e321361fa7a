package org.personalcontainers.core.check;

import java.util.Optional;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;

/**
 * Checks that the swarm managers keep quorum after a demotion, and a volume after a brick
 * replacement. A drain is not checked, because a drained node still votes and keeps its bricks.
 * Unknown facts count as unsafe.
 */
record QuorumPreservationRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    if (step instanceof SwarmStep.DemoteNode demote) {
      context.swarm().ifPresent(view -> checkDemotion(demote, view));
    } else if (step instanceof SwarmStep.LeaveSwarm leave) {
      checkLeave(leave);
    } else if (step instanceof StorageStep.ReplaceBrick replace) {
      new ReplicaRules(context, violations).check(replace);
    }
  }

  /** After a demotion, quorum is based on one manager fewer. */
  private void checkDemotion(SwarmStep.DemoteNode demote, SwarmStatus view) {
    if (view.node(demote.member()).filter(this::isStaleMember).isPresent()) {
      return;
    }
    int others = managers(view) - 1;
    checkQuorum(demote, healthyWithout(view, demote.member()), others);
  }

  /**
   * Returns whether the member is down and its machine reports another node ID or none, so it no
   * longer votes.
   */
  private boolean isStaleMember(SwarmNode member) {
    if (!member.isDown()) {
      return false;
    }
    Optional<NodeStatus> status = context.status(member.hostname());
    return status.isPresent()
        && status.get().swarm() instanceof Fact.Known<SwarmMembership>(SwarmMembership reported)
        && (reported instanceof SwarmMembership.Inactive
            || (reported instanceof SwarmMembership.Member other
                && !other.id().equals(member.id())));
  }

  /** A manager that leaves without a demotion still counts toward the quorum size. */
  private void checkLeave(SwarmStep.LeaveSwarm leave) {
    Optional<SwarmStatus> view = context.swarm();
    if (view.isEmpty()) {
      checkLeaveWithoutView(leave);
      return;
    }
    Optional<SwarmNode> member = view.get().node(leave.expected());
    if (member.isPresent() && member.get().role() == SwarmRole.MANAGER) {
      checkQuorum(leave, healthyWithout(view.get(), leave.expected()), managers(view.get()));
    }
  }

  private void checkLeaveWithoutView(SwarmStep.LeaveSwarm leave) {
    if (context.swarmId().isPresent() && !isInOtherSwarm(leave)) {
      unsafe(
          leave, "the swarm status is unknown, and " + leave.node() + " might be a swarm manager");
    }
  }

  private boolean isInOtherSwarm(SwarmStep.LeaveSwarm leave) {
    Optional<NodeStatus> status = context.status(leave.node());
    return status.isPresent()
        && status.get().swarm()
            instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member(_, _, var swarm, _))
        && swarm.isPresent()
        && !swarm.equals(context.swarmId());
  }

  private static int managers(SwarmStatus view) {
    int managers = 0;
    for (SwarmNode member : view.nodes().values()) {
      managers += member.role() == SwarmRole.MANAGER ? 1 : 0;
    }
    return managers;
  }

  private int healthyWithout(SwarmStatus view, SwarmNodeId excluded) {
    int healthy = 0;
    for (SwarmNode member : view.nodes().values()) {
      boolean counts =
          member.role() == SwarmRole.MANAGER
              && !member.id().equals(excluded)
              && context.isHealthy(member)
              && hasAllManagers(member, view);
      healthy += counts ? 1 : 0;
    }
    return healthy;
  }

  /**
   * A manager whose own swarm view lacks these managers follows another leader and does not count
   * toward their quorum.
   */
  private boolean hasAllManagers(SwarmNode member, SwarmStatus view) {
    Optional<SwarmStatus> own = context.status(member.hostname()).flatMap(context::ownSwarm);
    if (own.isEmpty()) {
      return true;
    }
    for (SwarmNode other : view.nodes().values()) {
      if (other.role() == SwarmRole.MANAGER && own.get().node(other.id()).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private void checkQuorum(Step step, int healthy, int managers) {
    if (2 * healthy <= managers) {
      unsafe(step, "only " + healthy + " of " + managers + " managers would be ready afterwards");
    }
  }

  private void unsafe(Step step, String message) {
    violations.add(PlanInvariant.UNSAFE_DISRUPTION, step, message);
  }
}
