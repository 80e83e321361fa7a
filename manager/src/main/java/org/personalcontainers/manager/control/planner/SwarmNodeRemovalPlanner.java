package org.personalcontainers.manager.control.planner;

import java.util.List;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.SwarmStep;

/**
 * Drains and then removes the swarm member of a node that the operator removed from the cluster.
 * The remaining managers execute all steps, because the machine can be dead or reused. An instance
 * is used for one pass.
 */
record SwarmNodeRemovalPlanner(PlanningInput input, SwarmView view, PlanBuilder builder) {
  void plan(SwarmNode member) {
    PlanSubject subject = PlanSubject.Kind.SWARM_MEMBER.named(member.hostname());
    if (member.role() == SwarmRole.MANAGER) {
      builder.addWaiting(subject, demotion(member));
    } else if (isUp(member) && member.availability() != Availability.DRAIN) {
      builder.add(subject, drain(member));
    } else {
      builder.add(subject, removal(member));
    }
  }

  private static boolean isUp(SwarmNode member) {
    return !member.isDown();
  }

  /**
   * {@link SwarmManagerPlanner} plans the demotion, together with the promotion of a replacement.
   */
  private Reason demotion(SwarmNode manager) {
    return switch (NodeOutageSafetyCheck.checkDemotion(input, manager)) {
      case NodeOutageSafetyCheck.Result.Safe safe ->
          new Reason.Prerequisite("the node to be demoted");
      case NodeOutageSafetyCheck.Result.Unsafe(List<String> reasons) -> new Reason.Unsafe(reasons);
    };
  }

  private SwarmStep drain(SwarmNode member) {
    return new SwarmStep.SetAvailability(
        view.via(), member.id(), member.hostname(), Availability.DRAIN, member.version());
  }

  private SwarmStep removal(SwarmNode member) {
    return new SwarmStep.RemoveMember(view.via(), member.id(), member.hostname(), member.version());
  }
}
