package org.personalcontainers.manager.control.state;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoreResult.NotLeader;
import org.personalcontainers.manager.store.StoredDocument;

/** Gives API threads access to this manager's reconciler and store. */
public final class RaftClusterAccess implements ClusterAccess {
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(10);

  private final DocumentStore store;
  private final ChangeQueue changeQueue;
  private final ReconcileRecorder recorder;
  private final ManagerPeers peers;
  private volatile Supplier<SortedMap<NodeName, String>> unreachableManagers = TreeMap::new;
  private volatile Supplier<Optional<SortedMap<NodeName, Observation>>> observer = Optional::empty;

  /** Applies changes to the cluster state between two reconcile passes. Thread-safe. */
  @FunctionalInterface
  public interface ChangeQueue {
    void submit(StateChangeRequest change, Consumer<CommitResult> callback);
  }

  /**
   * Creates the accessor.
   *
   * @param recorder the reconciler's listener
   */
  public RaftClusterAccess(
      DocumentStore store,
      ChangeQueue changeQueue,
      ReconcileRecorder recorder,
      ManagerPeers peers) {
    this.store = store;
    this.changeQueue = changeQueue;
    this.recorder = recorder;
    this.peers = peers;
    store.onChange(recorder::notifyChange);
  }

  @Override
  public boolean isMember() {
    return true;
  }

  @Override
  public Optional<ClusterState> state() {
    return ClusterStateDocument.of(store);
  }

  @Override
  public Optional<ReconcilePass> lastPass() {
    return recorder.lastPass();
  }

  @Override
  public RaftRole raftRole() {
    return store.role();
  }

  @Override
  public Optional<String> stallReason() {
    return recorder.stallReason().filter(_ -> store.role() instanceof RaftRole.Leader);
  }

  @Override
  public SortedSet<NodeName> raftMembers() {
    SortedSet<NodeName> raftMembers = new TreeSet<>();
    store.members().keySet().forEach(member -> raftMembers.add(member.node()));
    return raftMembers;
  }

  public void setReadOnlyObserver(Supplier<Optional<SortedMap<NodeName, Observation>>> source) {
    observer = source;
  }

  @Override
  public Optional<SortedMap<NodeName, Observation>> observeReadOnly() {
    return observer.get();
  }

  public void setUnreachableManagers(Supplier<SortedMap<NodeName, String>> source) {
    unreachableManagers = source;
  }

  @Override
  public SortedMap<NodeName, String> unreachableManagers() {
    return unreachableManagers.get();
  }

  @Override
  public SortedMap<DocumentName, StoredDocument> documents() {
    return store.all();
  }

  @Override
  public SortedMap<MemberId, FollowerProgress> followers() {
    return store.followers();
  }

  @Override
  public ManagerPeers peers() {
    return peers;
  }

  @Override
  public Optional<String> deployError(StackName stack) {
    return recorder.deployError(stack);
  }

  @Override
  public Map<NodeStep, StepResult.Blocked> stuck() {
    return recorder.stuck();
  }

  @Override
  public Map<BlockVolumeName, NodeName> ioErrors() {
    return recorder.ioErrors();
  }

  @Override
  public Map<NodeStep, StepResult.Retry> delayed() {
    return recorder.delayed();
  }

  @Override
  public CommitResult change(StateChangeRequest change) throws InterruptedException {
    CompletableFuture<CommitResult> result = new CompletableFuture<>();
    changeQueue.submit(change, result::complete);
    try {
      return result.get(COMMIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      return new CommitResult.Unknown("no quorum within " + COMMIT_TIMEOUT.toSeconds() + "s");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the future is never completed exceptionally", e);
    }
  }

  @Override
  public StoreResult recover() {
    Optional<DocumentWrite> next =
        store
            .get(ClusterStateDocument.NAME)
            .filter(document -> ClusterStateDocument.read(document).supersededBy().isPresent())
            .map(document ->
                ClusterStateDocument.write(
                    ClusterStateDocument.read(document).withNextEpoch(), document.revision()));
    StoreResult outcome =
        next.map(write -> write(List.of(write))).orElseGet(() -> new NotLeader(Optional.empty()));
    changeQueue.submit(
        _ -> new StateChangeRequest.Proposal.Rejected("no-op change to wake the reconciler"),
        _ -> {});
    return outcome;
  }

  @Override
  public StoreResult write(List<DocumentWrite> writes) {
    return switch (store.role()) {
      case RaftRole.Leader(long term) -> store.commit(term, writes);
      case RaftRole.Follower(var leader, long term) -> new NotLeader(Optional.of(leader));
      case RaftRole.NoLeader none -> new NotLeader(Optional.empty());
    };
  }

  @Override
  public long changes() {
    return recorder.changes();
  }

  @Override
  public void awaitChange(long lastCount, Duration timeout) throws InterruptedException {
    recorder.await(lastCount, timeout);
  }
}
