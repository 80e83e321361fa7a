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
 * @param cached present if the observations came from another manager
 * @param reconciled whether this is a pass of the reconciler; otherwise the plan is for display
 *     only
 */
public record ClusterSnapshot(
    PlanningInput input, Plan plan, Optional<CachedObservations> cached, boolean reconciled) {
  public static ClusterSnapshot of(ReconcilePass pass) {
    return new ClusterSnapshot(pass.input(), pass.plan(), Optional.empty(), true);
  }

  public static ClusterSnapshot of(ClusterState state, CachedObservations cached) {
    return of(state, cached.nodes(), Optional.of(cached));
  }

  static ClusterSnapshot of(
      ClusterState state,
      SortedMap<NodeName, Observation> observed,
      Optional<CachedObservations> cached) {
    SortedMap<NodeName, Observation> nodes = new TreeMap<>();
    for (NodeName node : state.spec().nodes().keySet()) {
      nodes.put(node, Optional.ofNullable(observed.get(node)).orElse(notObserved()));
    }
    PlanningInput input = state.planningInput(nodes);
    return new ClusterSnapshot(input, new Planner().plan(input), cached, false);
  }

  private static Observation notObserved() {
    return new Observation.Unreachable("not observed yet", Duration.ZERO);
  }
}
