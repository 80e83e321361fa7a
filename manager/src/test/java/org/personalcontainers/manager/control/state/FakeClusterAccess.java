package org.personalcontainers.manager.control.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.health.StateVersion;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.preview.GoldenDesiredState;
import org.personalcontainers.manager.control.preview.ValidatingPlanner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * An in-memory cluster that starts from a golden plan folder and uses the real planner. Each wait
 * for a change executes all planned steps.
 */
public final class FakeClusterAccess implements ClusterAccess {
  private boolean logDamaged;
  private volatile Optional<Path> newerExport = Optional.empty();
  private Optional<ClusterState> state = Optional.empty();
  private SortedMap<NodeName, Observation> observations = new TreeMap<>();
  private DocumentSet documents = DocumentSet.EMPTY;
  private RaftRole role = new RaftRole.Leader(3);
  private Optional<CommitResult> forcedResult = Optional.empty();
  private final SortedMap<MemberId, FollowerProgress> followers = new TreeMap<>();
  private ManagerPeers peers = ManagerPeers.none();
  private final Map<StackName, String> deployErrors = new HashMap<>();
  private final SortedMap<NodeName, String> unreachableManagers = new TreeMap<>();
  private final Map<NodeStep, StepResult.Blocked> stuck = new HashMap<>();
  private final Map<NodeStep, StepResult.Retry> delayed = new HashMap<>();
  private @Nullable ReconcilePass cachedPass;
  private boolean executesSteps = true;
  private Optional<ClusterState> frozenState = Optional.empty();
  private boolean member;
  private boolean observesReadOnly;
  private long index = 10;
  private int waits;
  private Optional<SortedSet<NodeName>> raftMembers = Optional.empty();
  private final AtomicReference<Runnable> beforeChange = new AtomicReference<>(() -> {});

  private Controller controller = () -> {};

  /** Work that the leader does in the background. */
  @FunctionalInterface
  public interface Controller {
    void runPass() throws InterruptedException;
  }

  /** Runs the controller during each wait for a change, after the planned steps. */
  public synchronized void setController(Controller next) {
    controller = next;
  }

  /** Loads a folder from manager/src/test/resources/plans. */
  public static FakeClusterAccess of(Path folder) {
    FakeClusterAccess cluster = new FakeClusterAccess();
    try (Stream<Path> files = Files.list(folder.resolve("observations"))) {
      for (Path file : files.toList()) {
        NodeName node = new NodeName(file.getFileName().toString().replace(".json", ""));
        cluster.observations.put(node, AgentMessageCodec.readObservation(Files.readAllBytes(file)));
      }
      String yaml = Files.readString(folder.resolve("cluster.yml"));
      Ledger ledger =
          JsonCodec.stored(Ledger.class).read(Files.readAllBytes(folder.resolve("ledger.json")));
      if (ClusterYaml.parse("cluster.yml", yaml)
          instanceof ClusterSpecResult.Valid(var spec, var origins)) {
        cluster.state =
            Optional.of(
                ClusterState.initial(spec, ledger)
                    .withStacks(GoldenDesiredState.of(folder).stacks()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return cluster;
  }

  /** Returns a manager without a cluster. */
  public static FakeClusterAccess none() {
    return new FakeClusterAccess();
  }

  /** Returns a member that has just started and has not reached a leader. */
  public static FakeClusterAccess justStarted() {
    FakeClusterAccess cluster = none();
    cluster.member = true;
    cluster.role = new RaftRole.NoLeader(0);
    return cluster;
  }

  /** By default every node is a Raft member. */
  public synchronized void setRaftMembers(NodeName... nodes) {
    raftMembers = Optional.of(new TreeSet<>(List.of(nodes)));
    index++;
    notifyAll();
  }

  @Override
  public synchronized SortedSet<NodeName> raftMembers() {
    return raftMembers.orElseGet(() -> new TreeSet<>(observations.keySet()));
  }

  public synchronized void follow(MemberId leader) {
    role = new RaftRole.Follower(leader, 4);
  }

  public synchronized void damageLog() {
    logDamaged = true;
  }

  /** Makes the export newer than the documents of the store. */
  public void fallBehindExport() {
    newerExport = Optional.of(Path.of("export"));
  }

  @Override
  public synchronized boolean hasDamagedLog() {
    return logDamaged;
  }

  public synchronized void loseLeader() {
    role = new RaftRole.NoLeader(5);
  }

  public synchronized void lead() {
    role = new RaftRole.Leader(5);
  }

  /** Sets a follower's replication progress. */
  public synchronized void connect(MemberId member, FollowerProgress progress) {
    followers.put(member, progress);
  }

  public synchronized void connect(ManagerPeers others) {
    peers = others;
  }

  /** All later changes return this result and are not applied. */
  public synchronized void forceChangeResult(CommitResult result) {
    forcedResult = Optional.of(result);
  }

  public synchronized void stopExecutingSteps() {
    executesSteps = false;
  }

  public synchronized void freezeLastPass() {
    frozenState = state;
  }

  public synchronized void unfreezeLastPass() {
    frozenState = Optional.empty();
  }

  public synchronized void observe(NodeName node, Observation observation) {
    observations.put(node, observation);
    index++;
    notifyAll();
  }

  /** Returns how often a caller has waited for a change. */
  public synchronized int waits() {
    return waits;
  }

  @Override
  public synchronized boolean isMember() {
    return member || state.isPresent();
  }

  @Override
  public synchronized Optional<ClusterState> state() {
    return state;
  }

  @Override
  public synchronized Optional<ReconcilePass> lastPass() {
    return role instanceof RaftRole.Leader
        ? frozenState
            .or(() -> state)
            .filter(known -> known.supersededBy().isEmpty())
            .map(this::pass)
        : Optional.empty();
  }

  /** By default, only the leader can observe the nodes. */
  public synchronized void allowReadOnlyObservations() {
    observesReadOnly = true;
  }

  @Override
  public synchronized Optional<SortedMap<NodeName, Observation>> observeReadOnly() {
    return observesReadOnly ? Optional.of(SortedCopies.copy(observations)) : Optional.empty();
  }

  /** Plans only after a change, because one request reads the last pass many times. */
  private ReconcilePass pass(ClusterState now) {
    if (cachedPass == null
        || cachedPass.at() != index
        || !cachedPass.state().equals(now)
        || !cachedPass.input().observations().equals(observations)) {
      PlanningInput input = now.planningInput(observations);
      cachedPass =
          new ReconcilePass(3, now, input, ValidatingPlanner.planAndValidate(input), index);
    }
    return cachedPass;
  }

  @Override
  public synchronized RaftRole raftRole() {
    return role;
  }

  @Override
  public synchronized SortedMap<DocumentName, StoredDocument> documents() {
    return documents.all();
  }

  @Override
  public synchronized SortedMap<MemberId, FollowerProgress> followers() {
    return SortedCopies.copy(followers);
  }

  @Override
  public synchronized Optional<String> deployError(StackName stack) {
    return Optional.ofNullable(deployErrors.get(stack));
  }

  @Override
  public synchronized SortedMap<NodeName, String> unreachableManagers() {
    return new TreeMap<>(unreachableManagers);
  }

  public synchronized void setUnreachableManager(NodeName node, String reason) {
    unreachableManagers.put(node, reason);
  }

  @Override
  public synchronized Map<NodeStep, StepResult.Blocked> stuck() {
    return Map.copyOf(stuck);
  }

  /** Marks a step as requiring manual action. */
  public synchronized void markStuck(NodeStep step, StepResult.Blocked reason) {
    stuck.put(step, reason);
  }

  public final Map<BlockVolumeName, NodeName> ioErrors = new ConcurrentHashMap<>();

  @Override
  public Map<BlockVolumeName, NodeName> ioErrors() {
    return Map.copyOf(ioErrors);
  }

  @Override
  public synchronized Map<NodeStep, StepResult.Retry> delayed() {
    return Map.copyOf(delayed);
  }

  /** Marks a step as retried for a long time. */
  public synchronized void markDelayed(NodeStep step, StepResult.Retry reason) {
    delayed.put(step, reason);
  }

  public synchronized void setDeployError(StackName stack, String reason) {
    deployErrors.put(stack, reason);
  }

  @Override
  public synchronized ManagerPeers peers() {
    return peers;
  }

  /** Runs the action once, after the next change is requested and before it is applied. */
  public void beforeNextChange(Runnable action) {
    beforeChange.set(action);
  }

  @Override
  public CommitResult change(StateChangeRequest change) {
    beforeChange.getAndSet(() -> {}).run();
    return applyChange(change);
  }

  private synchronized CommitResult applyChange(StateChangeRequest change) {
    if (forcedResult.isPresent()) {
      return forcedResult.get();
    }
    return switch (change.apply(state.orElseThrow())) {
      case StateChangeRequest.Proposal.Rejected(String reason) -> new CommitResult.Rejected(reason);
      case StateChangeRequest.Proposal.Accepted(ClusterState next, List<DocumentWrite> writes) ->
          commit(next, writes);
    };
  }

  private CommitResult commit(ClusterState next, List<DocumentWrite> writes) {
    if (!writes.isEmpty() && !(write(writes) instanceof StoreResult.Committed)) {
      return new CommitResult.Rejected("a document is at another revision");
    }
    state = Optional.of(next);
    index++;
    return new CommitResult.Committed();
  }

  /** Simulates agents that have seen a higher fence, which stops reconciliation. */
  public synchronized void supersede(Fence highestFence) {
    state = state.map(known -> known.withSupersededBy(highestFence));
    index++;
    notifyAll();
  }

  @Override
  public LocalStore localStore() {
    return new LocalStore() {
      @Override
      public Optional<Copy> newest() {
        return state()
            .map(current ->
                new Copy(
                    new StateVersion(current.epoch(), current.ledger().revision(), 1),
                    newerExport,
                    documents.overwrite(
                        1, List.of(ClusterStateDocument.write(current, DocumentWrite.ABSENT))),
                    List.of()));
      }

      @Override
      public Set<MemberId> members() {
        return Set.of();
      }

      @Override
      public void replace(DocumentSet replacement) throws IOException {
        throw new IOException("this cluster has no disk");
      }
    };
  }

  @Override
  public synchronized StoreResult recover() {
    state = state.map(ClusterState::withNextEpoch);
    return new StoreResult.Committed(++index);
  }

  @Override
  public synchronized StoreResult write(List<DocumentWrite> writes) {
    DocumentSet.Applied applied = documents.apply(++index, writes);
    documents = applied.documents();
    return applied.result();
  }

  @Override
  public synchronized long changes() {
    return index;
  }

  @Override
  public synchronized void awaitChange(long lastCount, Duration timeout)
      throws InterruptedException {
    waits++;
    if (executesSteps
        && index == lastCount
        && lastPass().stream().anyMatch(t -> !t.plan().steps().isEmpty())) {
      executePlan();
    }
    controller.runPass();
    long end = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toMillis(); index == lastCount && left > 0; ) {
      wait(left);
      left = (end - System.nanoTime()) / 1_000_000;
    }
  }

  public synchronized void executePlan() {
    PlanningInput outcome =
        ValidatingPlanner.previewAndValidate(lastPass().orElseThrow().input()).outcome();
    observations = new TreeMap<>(outcome.observations());
    state =
        state
            .map(now -> now.spec().equals(outcome.spec()) ? now : now.withSpec(outcome.spec()))
            .map(now -> now.with(outcome.ledger()));
    index++;
  }
}
