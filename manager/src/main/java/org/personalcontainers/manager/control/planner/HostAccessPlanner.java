package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;

/** Records each service's devices and LAN address on the nodes that can provide them. */
final class HostAccessPlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    DeviceAndLanPlacement placement = new DeviceAndLanPlacement(input);
    List<HostAccess> desired = placement.desired();
    for (NodeName node : input.spec().nodes().keySet()) {
      List<HostAccessStatus.Grant> recorded =
          placement.status(node).map(HostAccessStatus::grants).orElse(List.of());
      SortedMap<String, HostAccessStatus.Grant> grants = new TreeMap<>();
      Stream.concat(
              recorded.stream()
                  .filter(grant ->
                      desired.contains(grant.access()) || mayBeInUse(input, grant.access())),
              desired.stream().flatMap(access -> placement.grant(access, node).stream()))
          .forEach(grant -> grants.put(grant.access().id(), grant));
      var step = new HostStep.WriteGrants(node, List.copyOf(grants.values()));
      if (!step.grants().equals(recorded)) {
        builder.add(PlanSubject.Kind.HOST_ACCESS.unnamed(), step);
      }
    }
  }

  /**
   * A service needs its former grant until it is replaced, and again if swarm rolls the update
   * back.
   */
  private static boolean mayBeInUse(PlanningInput input, HostAccess access) {
    return input
            .observedStacks()
            .map(stacks ->
                stacks.values().stream()
                    .flatMap(stack -> stack.services().values().stream())
                    .anyMatch(service ->
                        service
                            .scheduling()
                            .filter(it -> it.constraints().contains(access.constraint()))
                            .isPresent()))
            .orElse(true)
        || input.stacks().values().stream()
            .anyMatch(stack ->
                stack instanceof DesiredStack.Running run
                    && run.gate()
                        .filter(gate -> gate.status() == HealthGate.Status.PENDING)
                        .isPresent());
  }
}
