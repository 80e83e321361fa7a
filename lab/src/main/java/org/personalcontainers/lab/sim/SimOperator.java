package org.personalcontainers.lab.sim;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.lab.sim.oracle.StoreContent;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.store.history.ReplicationYamlEditor;

/** The simulated operator, who bootstraps the cluster, edits the spec and grants approvals. */
final class SimOperator {
  private static final long RETRY_INTERVAL = 10_000;

  private final SimulationContext context;
  private final ClusterSpec initialSpec;
  private final SortedMap<StackName, DesiredStack> desiredStacks = new TreeMap<>();
  private int approvals;
  private int recoveries;

  SimOperator(SimulationContext context, ClusterSpec initialSpec) {
    this.context = context;
    this.initialSpec = initialSpec;
  }

  void bootstrap(NodeName at) {
    attemptBootstrap(at, initialSpec);
    context.timeline().after(RETRY_INTERVAL, () -> retryBootstrap(at));
  }

  /** A second operator bootstraps on another node at about the same time. */
  void attemptBootstrap(NodeName at) {
    if (context.bootstrapped().isEmpty()) {
      context.coverage().record(FaultKind.TWO_BOOTSTRAPS, activity());
    }
    attemptBootstrap(at, initialSpec);
  }

  /** A bootstrap is in progress if any node has granted a claim. */
  private FaultCoverage.Activity activity() {
    boolean granted = context.nodes().all().stream().anyMatch(n -> n.disk().grant().isPresent());
    return granted ? FaultCoverage.Activity.MID_EFFECT : FaultCoverage.Activity.IDLE;
  }

  private void attemptBootstrap(NodeName at, ClusterSpec spec) {
    SimNode node = context.nodes().get(at);
    if (node.isOn()) {
      new SimBootstrap(context, node, spec).attempt();
    }
  }

  /** A bootstrap that a power cut interrupted does not resume by itself. */
  private void retryBootstrap(NodeName at) {
    if (context.bootstrapped().isEmpty()) {
      attemptBootstrap(at, initialSpec);
      context.timeline().after(RETRY_INTERVAL, () -> retryBootstrap(at));
    }
  }

  void edit(SpecEdit edit) {
    if (edit instanceof SpecEdit.NodeAdded(var node)) {
      context.add(node);
    }
    if (edit instanceof SpecEdit.NodeRemoved(var node) && isIndispensable(node)) {
      return;
    }
    context
        .leader()
        .ifPresent(leader -> leader.request(state -> withDeletion(revised(state, edit), edit)));
  }

  private static ClusterState withDeletion(ClusterState state, SpecEdit edit) {
    Ledger ledger = state.ledger();
    return edit instanceof SpecEdit.VolumeDeleted(VolumeName volume)
            && ledger.operations().runningOn(volume).isEmpty()
        ? state.with(
            ledger.with(
                ledger
                    .operations()
                    .withStarted(
                        new VolumeTask.DeleteVolume(volume), "operator", ledger.revision())))
        : state;
  }

  /**
   * The operator does not remove a node that others depend on, because it would no longer be
   * observed.
   */
  private boolean isIndispensable(NodeName node) {
    boolean isManager =
        context.nodes().find(node).isPresent()
            && !new DiskLossSafetyCheck(context).isNotManager(node);
    return isManager
        || context
            .store()
            .newest()
            .filter(content -> content.voters().contains(node) || needs(content.state(), node))
            .isPresent();
  }

  private static boolean needs(ClusterState state, NodeName node) {
    return state.ledger().peers().containsKey(node)
        || state.ledger().swarm().equals(new SwarmRecord.Pending(node));
  }

  private static ClusterState revised(ClusterState state, SpecEdit edit) {
    if (edit instanceof SpecEdit.NodeRemoved(var node) && needs(state, node)) {
      return state;
    }
    ClusterSpec newer = edit.applyTo(state.spec());
    return newer.equals(state.spec()) ? state : state.withSpec(newer);
  }

  /** Asks again until a leader has started the operation. */
  void replicate(ScenarioEvent.Replicated event) {
    if (context
        .store()
        .newest()
        .filter(content -> content.state().spec().storage().driver() == StorageSpec.Driver.GLUSTER)
        .isEmpty()) {
      context.leader().ifPresent(leader -> leader.request(state -> replicated(state, event)));
      context.timeline().after(RETRY_INTERVAL, () -> replicate(event));
    }
  }

  private static ClusterState replicated(ClusterState state, ScenarioEvent.Replicated event) {
    if (!(state.ledger().volumes().get(event.volume()) instanceof VolumeRecord.Local local)
        || local.created().size() < state.spec().nodes().size()
        || state.ledger().operations().runningOn(event.volume()).isPresent()) {
      return state;
    }
    TreeMap<NodeName, HostPath> directories = new TreeMap<>();
    local.created().forEach((node, directory) -> directories.put(node, directory.path()));
    ClusterState next =
        state.withSpec(
            SpecUpdater.parseSpec(
                ReplicationYamlEditor.edit(
                    ClusterYaml.print(state.spec()), state.spec(), event.volume(), 3)));
    OperationTask task =
        new VolumeTask.ReplicateVolume(event.volume(), event.source(), directories);
    Ledger ledger = next.ledger();
    return next.with(
        ledger.with(ledger.operations().withStarted(task, "operator", ledger.revision())));
  }

  /** Asks again until a leader has stored the change, unless a later change overtakes it. */
  void change(ScenarioEvent.StackChanged event) {
    desiredStacks.put(event.stack(), event.desired());
    storeStacks();
  }

  private void storeStacks() {
    if (context
        .store()
        .newest()
        .filter(it -> it.state().stacks().equals(desiredStacks))
        .isEmpty()) {
      context
          .leader()
          .ifPresent(leader -> leader.request(state -> state.withStacks(desiredStacks)));
      context.timeline().after(RETRY_INTERVAL, this::storeStacks);
    }
  }

  void start(OperationTask task) {
    context.leader().ifPresent(leader -> leader.request(state -> started(state, task)));
    if (task instanceof DataTask) {
      context.timeline().after(RETRY_INTERVAL, this::commitDataOperations);
    }
  }

  /** Stands in for the leader's controller, because the simulator has no compose files. */
  private void commitDataOperations() {
    context.leader().ifPresent(leader -> leader.request(SimOperator::committed));
    if (context
        .store()
        .newest()
        .filter(it -> it.ledger().operations().running().isEmpty())
        .isEmpty()) {
      context.timeline().after(RETRY_INTERVAL, this::commitDataOperations);
    }
  }

  private static ClusterState committed(ClusterState state) {
    Ledger ledger = state.ledger();
    for (Operation operation : ledger.operations().running()) {
      if (operation.task() instanceof DataTask task && task.phase() == DataTask.Phase.COMMITTING) {
        Operation done =
            operation.finished(Operation.State.SUCCEEDED, Optional.empty(), ledger.revision());
        ClusterState next = state.with(ledger.with(ledger.operations().with(done)));
        if (!(task instanceof DataTask.MoveData move)) {
          return next;
        }
        DesiredStack stack =
            BlockScenarios.stack(
                move.target() instanceof DataLocation.Block(var volume)
                    ? List.of(List.of(volume))
                    : List.of());
        return next.withStacks(SortedCopies.with(state.stacks(), move.stack(), stack));
      }
    }
    return state;
  }

  private static ClusterState started(ClusterState state, OperationTask task) {
    Ledger ledger = state.ledger();
    return ledger.operations().conflictWith(task.scope()).isPresent()
        ? state
        : state.with(
            ledger.with(ledger.operations().withStarted(task, "operator", ledger.revision())));
  }

  /** Grants every approval that the leader's last plan requests. */
  void approveAll() {
    approvals++;
    context
        .leader()
        .ifPresent(leader ->
            leader.lastPlan().ifPresent(plan -> leader.request(state -> approved(state, plan))));
  }

  private static ClusterState approved(ClusterState state, Plan plan) {
    Ledger ledger = state.ledger();
    for (DeferredChange waiting : plan.waiting()) {
      if (waiting.reason() instanceof Reason.NeedsApproval(ApprovalId approval, var step)) {
        ledger = ledger.withApproval(approval);
      }
    }
    return state.with(ledger);
  }

  /** Starts a new epoch if the leader has stopped reconciling because it was superseded. */
  void recoverIfSuperseded() {
    context.leader().filter(SimManager::isSuperseded).ifPresent(this::recover);
  }

  private void recover(SimManager manager) {
    recoveries++;
    context.store().recover(manager.node(), content -> content);
  }

  /** Makes the survivor the only Raft member, removes the lost nodes and starts the recovery. */
  void recover(ScenarioEvent.Recovered event) {
    recoveries++;
    SimNode survivor = context.nodes().get(event.survivor());
    for (SimNode other : context.nodes().all()) {
      if (!other.equals(survivor)) {
        other.manager().kill();
        other.write(other.disk().with(RaftReplica.EMPTY));
      }
    }
    context
        .store()
        .recover(
            survivor,
            content ->
                new StoreContent(
                    new TreeSet<>(Set.of(survivor.name())), recovered(content.state(), event)));
  }

  private static ClusterState recovered(ClusterState state, ScenarioEvent.Recovered event) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(state.spec().nodes());
    nodes.keySet().removeAll(event.lost());
    ClusterState next =
        state.withSpec(
            new SpecEdit.ReplicasSet(nodes.size() < 3 ? 1 : 3)
                .applyTo(state.spec().withNodes(nodes)));
    for (NodeName node : event.lost()) {
      next = next.withoutNode(node);
    }
    OperationTask task = new ClusterTask.RecoverCluster(List.of(event.survivor()), event.lost());
    Ledger ledger = next.ledger();
    return next.with(
        ledger.with(ledger.operations().withStarted(task, "operator", ledger.revision())));
  }

  /** Returns the operator's interventions since the bootstrap. */
  Simulation.Interventions interventions() {
    return new Simulation.Interventions(approvals, recoveries);
  }
}
