package org.personalcontainers.manager.control.reconciler;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.personalcontainers.core.check.PlanViolation;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.store.DocumentWrite;

/** A reconciler whose store, agents and planner are controlled by the test. */
final class ReconcilerFixture implements StateStore, AgentGateway, ReconcileListener {
  static final NodeName PI1 = new NodeName("pi1");
  static final NodeName PI2 = new NodeName("pi2");
  static final NodeName PI3 = new NodeName("pi3");
  static final Step HOSTS = new HostStep.WriteHosts(PI1, new TreeMap<>());

  final ManualReconcilerClock clock = new ManualReconcilerClock();
  final List<String> events = new ArrayList<>();
  final List<ObserveCall> observeCalls = new ArrayList<>();
  final List<DispatchCall> dispatchCalls = new ArrayList<>();
  final List<Consumer<CommitResult>> pendingCommits = new ArrayList<>();
  final Reconciler reconciler =
      new Reconciler(
          new ReconcilerDependencies(
              clock, this, this, this::plan, this, ReconcileTiming.DEFAULT, (_, _) -> List.of()));
  List<Step> steps = List.of();
  List<DeferredChange> waiting = List.of();
  Optional<ClusterState> state =
      Optional.of(ClusterState.initial(FreshNodes.spec(3), Ledger.empty(new ClusterId("test"))));
  CommitResult commitResult = new CommitResult.Committed();
  Mode agents = Mode.RESPOND;
  Mode quorum = Mode.RESPOND;
  Optional<NodeName> hangingNode = Optional.empty();

  /** Whether responses arrive immediately or are left to the test. */
  enum Mode {
    RESPOND,
    HANG
  }

  record ObserveCall(NodeName node, Fence fence, long since, Consumer<ObserveResult> callback) {
    void respond() {
      respond(fence);
    }

    void respond(Fence highest) {
      callback.accept(new ObserveResult.Success(FreshNodes.observation(node), highest));
    }
  }

  record DispatchCall(Fence fence, NodeStep step, long deadline, Consumer<StepResult> callback) {}

  private Plan plan(org.personalcontainers.core.plan.PlanningInput input) {
    return new Plan(steps, waiting);
  }

  @Override
  public Optional<ClusterState> state() {
    return state;
  }

  @Override
  public SortedSet<NodeName> raftMembers() {
    return new TreeSet<>();
  }

  @Override
  public void confirmLeadership(long term, Consumer<CommitResult> callback) {
    events.add("round");
    deliver(callback);
  }

  /** Removes committed ledger steps from the plan. */
  @Override
  public void commit(
      long term, ClusterState next, List<DocumentWrite> writes, Consumer<CommitResult> callback) {
    events.add("commit");
    if (commitResult instanceof CommitResult.Committed) {
      state = Optional.of(next);
      steps = steps.stream().filter(step -> !(step instanceof WriteLedger)).toList();
    }
    deliver(callback);
  }

  private void deliver(Consumer<CommitResult> callback) {
    CommitResult result = commitResult;
    switch (quorum) {
      case RESPOND -> clock.schedule(1, () -> callback.accept(result));
      case HANG -> pendingCommits.add(callback);
    }
  }

  @Override
  public void observe(NodeName node, Fence fence, long since, Consumer<ObserveResult> callback) {
    ObserveCall call = new ObserveCall(node, fence, since, callback);
    observeCalls.add(call);
    if (agents == Mode.RESPOND && !hangingNode.equals(Optional.of(node))) {
      clock.schedule(1, call::respond);
    }
  }

  @Override
  public void dispatch(Fence fence, NodeStep step, long deadline, Consumer<StepResult> callback) {
    dispatchCalls.add(new DispatchCall(fence, step, deadline, callback));
  }

  @Override
  public void onLeadershipStarted(long term) {
    events.add("started " + term);
  }

  @Override
  public void onLeadershipEnded(String reason, boolean awaitsBootstrap) {
    events.add("stopped: " + reason);
  }

  @Override
  public void onObserved(NodeName node, Duration duration) {}

  @Override
  public void onPlanned(ReconcilePass pass) {
    events.add("planned");
  }

  @Override
  public void onInvalidPlan(ReconcilePass pass, List<PlanViolation> violations) {
    events.add("invalid plan: " + violations.getFirst().invariant());
  }

  @Override
  public void onChangeFailed(RuntimeException failure) {
    events.add("failed");
  }

  @Override
  public void onApprovalExpired(ApprovalId approval) {
    events.add("expired: " + approval);
  }

  @Override
  public void onDispatched(Fence fence, NodeStep step) {
    events.add("dispatched");
  }

  @Override
  public void onStepResult(NodeStep step, StepResult result) {
    events.add("result: " + result.getClass().getSimpleName());
  }

  /** Becomes the leader in term 7 and completes a first pass with nothing to do. */
  void becomeIdleLeader() {
    reconciler.becomeLeader(7);
    clock.advance(50);
    events.clear();
    observeCalls.clear();
  }

  long passCount() {
    return events.stream().filter("planned"::equals).count();
  }

  Observation observationOf(NodeName node) {
    ReconcilePass pass = reconciler.lastPass().orElseThrow();
    return Optional.ofNullable(pass.input().observations().get(node)).orElseThrow();
  }
}
