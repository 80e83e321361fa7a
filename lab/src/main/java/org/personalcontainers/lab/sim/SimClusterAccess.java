package org.personalcontainers.lab.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.sim.oracle.StoreContent;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Gives the real controllers access to a simulated manager. They run between the events of the
 * timeline, and a commit blocks them by running it.
 */
record SimClusterAccess(SimulationContext context, SimNode node) implements ClusterAccess {
  private static final long COMMIT_TIMEOUT = 10_000;

  private Optional<StoreContent> content() {
    return node.disk().replica().saved().map(RaftReplica.Saved::content);
  }

  @Override
  public boolean isMember() {
    return true;
  }

  @Override
  public Optional<ClusterState> state() {
    return content().map(StoreContent::state);
  }

  @Override
  public Optional<ReconcilePass> lastPass() {
    return node.manager().term().flatMap(_ -> node.manager().lastPass());
  }

  @Override
  public RaftRole raftRole() {
    return node.manager()
        .term()
        .<RaftRole>map(RaftRole.Leader::new)
        .orElse(new RaftRole.NoLeader(0));
  }

  @Override
  public SortedSet<NodeName> raftMembers() {
    return content().orElseThrow().voters();
  }

  @Override
  public SortedMap<DocumentName, StoredDocument> documents() {
    return content().orElseThrow().documents().all();
  }

  @Override
  public SortedMap<MemberId, FollowerProgress> followers() {
    return Collections.emptySortedMap();
  }

  @Override
  public ManagerPeers peers() {
    return ManagerPeers.none();
  }

  @Override
  public Optional<String> deployError(StackName stack) {
    return Optional.empty();
  }

  @Override
  public Map<NodeStep, StepResult.Blocked> stuck() {
    return Map.of();
  }

  @Override
  public Map<NodeStep, StepResult.Retry> delayed() {
    return Map.of();
  }

  @Override
  public Map<BlockVolumeName, NodeName> ioErrors() {
    return Map.of();
  }

  @Override
  public CommitResult change(StateChangeRequest change) {
    List<CommitResult> results = new ArrayList<>();
    node.manager().submit(change, results::add);
    long deadline = context.timeline().now() + COMMIT_TIMEOUT;
    while (results.isEmpty() && context.timeline().now() < deadline) {
      context.timeline().runUntil(context.timeline().now() + 50);
    }
    return results.isEmpty() ? new CommitResult.Unknown("no quorum") : results.getFirst();
  }

  @Override
  public StoreResult recover() {
    throw new UnsupportedOperationException("the simulated operator recovers the store");
  }

  @Override
  public StoreResult write(List<DocumentWrite> writes) {
    return change(state -> new StateChangeRequest.Proposal.Accepted(state, writes))
            instanceof CommitResult.Committed
        ? new StoreResult.Committed(changes())
        : new StoreResult.Unknown("not committed");
  }

  @Override
  public long changes() {
    return context.store().committed().index();
  }

  @Override
  public void awaitChange(long lastCount, Duration timeout) {
    context.timeline().runUntil(context.timeline().now() + timeout.toMillis());
  }
}
