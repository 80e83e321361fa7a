package org.personalcontainers.manager.control.planner;

import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.PlanningInput.SwarmView;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.step.SwarmStep;

/**
 * Empties a node without interrupting its services. Swarm's own drain stops tasks before their
 * replacements run, so the node is first paused, and its tasks are replaced by rolling updates.
 */
record DrainPlanner(PlanningInput input, SwarmView view, SwarmNode member, PlanBuilder builder) {

  /** Returns the availability that the node must have now. */
  Availability plan() {
    if (member.isDown()) {
      return Availability.DRAIN;
    }
    if (view.cluster().stacks().ifKnown().isEmpty() && !input.stacks().isEmpty()) {
      await("the swarm to report its services");
      return member.availability();
    }
    SortedMap<StackName, StackStatus> stacks =
        new TreeMap<>(view.cluster().stacks().ifKnown().orElseGet(TreeMap::new));
    stacks.keySet().removeIf(name -> !(input.stacks().get(name) instanceof DesiredStack.Running));
    if (member.availability() == Availability.ACTIVE && !stacks.isEmpty()) {
      return Availability.PAUSE;
    }
    if (input.vip(member.hostname()).isPresent()) {
      await("the floating address to move");
      return member.availability();
    }
    // One service at a time, because the other nodes may be small.
    for (var stack : stacks.entrySet()) {
      for (var service : stack.getValue().services().entrySet()) {
        if (isLeaving(stack.getKey(), service.getKey(), service.getValue())) {
          return member.availability();
        }
      }
    }
    return Availability.DRAIN;
  }

  /**
   * Plans the move of a service's tasks, and returns whether to wait for it. If the update fails,
   * swarm's drain moves them.
   */
  private boolean isLeaving(StackName stack, ServiceName name, ServiceStatus service) {
    ServiceStatus.Placement placement =
        service.placement().filter(it -> it.nodes().contains(member.id())).orElse(null);
    if (placement == null) {
      return false;
    }
    boolean canMove =
        placement.replaceable() && service.error().isEmpty() && hasOtherNode(placement);
    if (member.availability() == Availability.DRAIN
        || (canMove && service.rollout() == ServiceStatus.Rollout.UPDATING)) {
      await("service " + stack + "_" + name + " to leave the node");
      return true;
    }
    if (canMove && service.isHealthy() && placement.assigned().contains(member.id())) {
      builder.add(
          subject(),
          new SwarmStep.ReplaceTasks(
              view.via(), view.cluster().id(), stack, name, service.version(), false));
      return true;
    }
    return false;
  }

  private boolean hasOtherNode(ServiceStatus.Placement placement) {
    return view.cluster().nodes().values().stream()
        .filter(other -> other.availability() == Availability.ACTIVE && other.isReady())
        .anyMatch(new PlacementConstraints(placement.constraints())::allow);
  }

  private void await(String event) {
    builder.waitFor(subject(), member.hostname(), event);
  }

  private PlanSubject subject() {
    return PlanSubject.Kind.AVAILABILITY.named(member.hostname());
  }
}
