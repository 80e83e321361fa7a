package org.personalcontainers.lab.sim;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.sim.oracle.StoreContent;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilerClock;
import org.personalcontainers.manager.control.reconciler.StateStore;
import org.personalcontainers.manager.store.DocumentWrite;

/**
 * One manager's view of the simulated store. A result arrives after a few milliseconds or is lost.
 */
final class SimStateStore implements StateStore {
  private final SimulationContext context;
  private final SimNode node;
  private final ReconcilerClock clock;

  SimStateStore(SimulationContext context, SimNode node, ReconcilerClock clock) {
    this.context = context;
    this.node = node;
    this.clock = clock;
  }

  @Override
  public Optional<ClusterState> state() {
    return node.disk().replica().saved().map(saved -> saved.content().state());
  }

  @Override
  public SortedSet<NodeName> raftMembers() {
    return node.disk().replica().saved().orElseThrow().content().voters();
  }

  @Override
  public void confirmLeadership(long term, Consumer<CommitResult> callback) {
    respond(context.store().round(node, term), callback);
  }

  @Override
  public void commit(
      long term, ClusterState next, List<DocumentWrite> writes, Consumer<CommitResult> callback) {
    RaftReplica.Saved saved = node.disk().replica().saved().orElseThrow();
    Optional<StoreContent> content =
        saved.content().with(next).with(saved.at().index() + 1, writes);
    if (content.isEmpty()) {
      clock.schedule(0, () -> callback.accept(new CommitResult.Rejected("a document has changed")));
      return;
    }
    SimRaft.Outcome outcome = context.store().commit(node, term, content.get());
    if (outcome instanceof SimRaft.Outcome.Committed) {
      context.crashInjector().onCommit(node);
    }
    respond(outcome, callback);
  }

  private void respond(SimRaft.Outcome outcome, Consumer<CommitResult> callback) {
    CommitResult result =
        switch (context.maybeDropResponse(outcome)) {
          case SimRaft.Outcome.Committed committed -> new CommitResult.Committed();
          case SimRaft.Outcome.Unknown unknown ->
              new CommitResult.Unknown("no response from a quorum");
        };
    clock.schedule(context.random().between(2L, 20L), () -> callback.accept(result));
  }
}
