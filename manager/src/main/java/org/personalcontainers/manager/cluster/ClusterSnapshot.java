package org.personalcontainers.manager.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.planner.Planner;
import org.personalcontainers.manager.reconciler.ClusterState;
import org.personalcontainers.manager.reconciler.ReconcilePass;

/**
 * The view of the cluster that the API displays.
 *
 * @param cached present if the observations came from another manager; the plan is then for display
 *     only
 */
public record ClusterSnapshot(PlanningInput input, Plan plan, Optional<CachedObservations> cached) {
  public static ClusterSnapshot of(ReconcilePass pass) {
    return new ClusterSnapshot(pass.input(), pass.plan(), Optional.empty());
  }

  public static ClusterSnapshot of(ClusterState state, CachedObservations cached) {
    SortedMap<NodeName, Observation> nodes = new TreeMap<>();
    for (NodeName node : state.spec().nodes().keySet()) {
      nodes.put(node, Optional.ofNullable(cached.nodes().get(node)).orElse(notObserved()));
    }
    PlanningInput input = state.planningInput(nodes);
    return new ClusterSnapshot(input, new Planner().plan(input), Optional.of(cached));
  }

  private static Observation notObserved() {
    return new Observation.Unreachable("not observed yet", Duration.ZERO);
  }
}
