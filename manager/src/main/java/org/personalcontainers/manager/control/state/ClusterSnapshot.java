package org.personalcontainers.manager.control.state;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;

/**
 * The view of the cluster that the API displays.
 *
 * @param cached present if the observations came from another manager
 * @param reconciled whether this is a pass of the reconciler; otherwise the plan is for display
 *     only
 * @param slow the nodes that respond too slowly, with the age of their last known facts in the
 *     input
 */
public record ClusterSnapshot(
    PlanningInput input,
    Plan plan,
    Optional<CachedObservations> cached,
    boolean reconciled,
    SortedMap<NodeName, Duration> slow) {
  public ClusterSnapshot {
    slow = SortedCopies.copy(slow);
  }

  public static ClusterSnapshot of(ReconcilePass pass) {
    return new ClusterSnapshot(pass.input(), pass.plan(), Optional.empty(), true, new TreeMap<>());
  }

  public static ClusterSnapshot of(ClusterState state, CachedObservations cached) {
    return of(state, cached.nodes(), Optional.of(cached));
  }

  public static ClusterSnapshot of(
      ClusterState state,
      SortedMap<NodeName, Observation> observed,
      Optional<CachedObservations> cached) {
    SortedMap<NodeName, Observation> nodes = new TreeMap<>();
    for (NodeName node : state.spec().nodes().keySet()) {
      nodes.put(
          node,
          Optional.ofNullable(observed.get(node))
              .orElse(new Observation.Unreachable("not observed yet", Duration.ZERO)));
    }
    PlanningInput input = state.planningInput(nodes);
    return new ClusterSnapshot(input, new Planner().plan(input), cached, false, new TreeMap<>());
  }

  public ClusterSnapshot withLastKnown(
      SortedMap<NodeName, Observation> observations, SortedMap<NodeName, Duration> ages) {
    PlanningInput filled =
        new PlanningInput(
            input.spec(),
            observations,
            input.ledger(),
            input.stacks(),
            input.certificates(),
            input.raftMembers());
    return new ClusterSnapshot(filled, plan, cached, reconciled, ages);
  }

  /** Returns the age of the oldest last known fact, or empty if all facts are current. */
  public Optional<Long> ageSeconds() {
    return slow.values().stream().map(Duration::toSeconds).max(Long::compare);
  }
}
