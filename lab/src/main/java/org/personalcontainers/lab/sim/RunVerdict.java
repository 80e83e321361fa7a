package org.personalcontainers.lab.sim;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.oracle.DeadNodes;
import org.personalcontainers.lab.sim.oracle.Deviation;
import org.personalcontainers.lab.sim.oracle.Deviation.Subject;
import org.personalcontainers.lab.sim.oracle.Tolerance;

/**
 * Decides whether the deviations and waits at the end of a run are acceptable. Only a dead node
 * justifies them.
 */
public record RunVerdict(List<DeferredChange> waiting, DeadNodes dead) {
  public Outcome evaluate(List<Deviation> deviations) {
    Optional<String> unexpectedAction = unexpectedAction();
    if (unexpectedAction.isPresent()) {
      return new Outcome.Failed("UNEXPECTED_MANUAL_ACTION", unexpectedAction.get());
    }
    List<Deviation> unexplained = deviations.stream().filter(d -> !isTolerated(d)).toList();
    if (!unexplained.isEmpty()) {
      return new Outcome.Failed("MATCHES_SPEC", unexplained.toString());
    }
    return deviations.isEmpty() ? new Outcome.Converged() : new Outcome.ConvergedExceptDeadNodes();
  }

  /** Only the permanent failure of a node may require more from the operator than an approval. */
  private Optional<String> unexpectedAction() {
    for (DeferredChange item : waiting) {
      if (item.reason() instanceof Reason.NeedsOperator(String problem, _, _)
          && !dead.blocks(item, waiting)) {
        return Optional.of(item.subject() + ": " + problem);
      }
    }
    return Optional.empty();
  }

  private boolean isTolerated(Deviation deviation) {
    return dead.explains(deviation)
        || (deviation.subject() instanceof Subject.Mount(var volume, var node)
            && waiting.stream().anyMatch(item -> lacksBricks(volume, item)));
  }

  /** One brick died with its node and another was lost, so the volume has no quorum. */
  private boolean lacksBricks(VolumeName volume, DeferredChange item) {
    return item.reason() instanceof Reason.NeedsOperator
        && dead.blocks(item, waiting)
        && item.subject().volume().equals(Optional.of(volume));
  }

  /** Returns the waits that block convergence and are not explained by a dead node. */
  public List<DeferredChange> endlessWaits() {
    return waiting.stream()
        .filter(item -> !new Plan(List.of(), List.of(item)).isConverged())
        .filter(item -> !dead.blocks(item, waiting))
        .toList();
  }

  /** Returns the tolerances that this run needed. */
  public SortedSet<Tolerance> tolerances(List<Deviation> deviations) {
    TreeSet<Tolerance> tolerances = new TreeSet<>();
    boolean affected =
        deviations.stream().anyMatch(this::isTolerated)
            || waiting.stream().anyMatch(item -> dead.blocks(item, waiting));
    if (affected) {
      tolerances.add(Tolerance.DEAD_NODE);
    }
    return tolerances;
  }
}
