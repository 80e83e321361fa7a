package org.personalcontainers.manager.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NodeReplacementResult;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.LabelName;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.gluster.plan.BrickLayout;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.cluster.ApiException;
import org.personalcontainers.manager.cluster.RequestContext;
import org.personalcontainers.manager.history.NodeYamlEditor;
import org.personalcontainers.manager.reconciler.ClusterState;
import org.personalcontainers.manager.reconciler.ReconcilePass;
import org.personalcontainers.manager.reconciler.StateChangeRequest;
import org.personalcontainers.manager.spec.SpecUpdater;
import org.personalcontainers.manager.user.Caller;

/**
 * Replaces a node with a member of another name. The planner moves the bricks. Only the leader can
 * change the spec, so this class removes the old node at the end.
 */
public record NodeReplacementService(ApiContext context, NodeName self) {
  private static final Pattern SECTION = Pattern.compile("^(?=[a-z])", Pattern.MULTILINE);

  public NodeReplacementResult start(RequestContext request, NodeName old, NodeName successor)
      throws InterruptedException {
    ClusterState state = context.state();
    List<BrickLocation> bricks = bricksOn(state.ledger(), old, successor);
    OperationTask task = new OperationTask.ReplaceNode(old, successor, bricks);
    checkNodes(state, old, successor, bricks);
    Optional<Operation> running = state.ledger().operations().conflictWith(task);
    if (running.isPresent()) {
      throw ApiException.conflict(
          "operation %s (%s) is still running"
              .formatted(running.get().id(), running.get().task().description()),
          "to follow it, run: pcctl operation show " + running.get().id() + " --watch");
    }
    String yaml = takeOver(context.history().yaml(state), old, successor);
    ApplySpecResult change =
        new SpecUpdater(context)
            .applySpec(
                new SpecUpdater.SpecUpdate(
                    state.ledger().revision(),
                    yaml,
                    task.description(),
                    Optional.empty(),
                    Optional.of(task)),
                request,
                EventType.NODE_UPDATED,
                EventSubject.node(old));
    OperationId id =
        ApiContext.runMode(request) == ApiContext.RunMode.DRY_RUN
            ? state.ledger().operations().nextId()
            : context.state().ledger().operations().latestLike(task).orElseThrow().id();
    List<PlanResponse.Wait> waiting =
        new ArrayList<>(new NodeRemovalCheck(context, old).dataLossWarnings());
    waiting.addAll(change.plan().waiting());
    PlanResponse plan =
        new PlanResponse(
            change.plan().cluster(), change.plan().revision(), change.plan().steps(), waiting);
    return new NodeReplacementResult(
        new ApplySpecResult(change.outcome(), change.revision(), change.diff(), plan), id);
  }

  private List<BrickLocation> bricksOn(Ledger ledger, NodeName old, NodeName successor) {
    List<BrickLocation> bricks = new ArrayList<>();
    ledger
        .volumes()
        .forEach(
            (name, volume) -> {
              if (volume instanceof VolumeRecord.Created created
                  && created.bricks().stream().anyMatch(brick -> brick.node().equals(old))) {
                checkMovable(name, created, old, successor);
                created.bricks().stream()
                    .filter(brick -> brick.node().equals(old))
                    .forEach(bricks::add);
              }
            });
    return bricks;
  }

  /** After an interrupted replacement, the successor can have a brick already. */
  private void checkMovable(
      VolumeName name, VolumeRecord.Created created, NodeName old, NodeName successor) {
    VolumeSpec volume = context.state().spec().storage().volumes().get(name);
    if (volume == null) {
      throw ApiException.conflict(
          "cannot replace node %s: it has a brick of volume \"%s\", which is not in cluster.yml"
              .formatted(old, name),
          "add the volume to cluster.yml again, or delete it; see docs/guides/storage.md");
    }
    List<NodeName> wanted =
        BrickLayout.of(context.planningInput(context.state()), volume, created).nodes();
    if (wanted.contains(old) && wanted.contains(successor)) {
      throw ApiException.conflict(
          "cannot replace node %s with %s: both have a brick of volume \"%s\""
              .formatted(old, successor, name),
          "choose a node without a brick, or add a new node; see docs/guides/nodes.md");
    }
  }

  private void checkNodes(
      ClusterState state, NodeName old, NodeName successor, List<BrickLocation> bricks) {
    if (old.equals(successor)) {
      throw ApiException.badRequest(
          "cannot replace node " + old + " with itself",
          "for a new machine with the same name, run: pcctl node replace " + old);
    }
    if (!state.spec().nodes().containsKey(old) && bricks.isEmpty()) {
      throw ApiException.notFound(
          "node \"" + old + "\" not found", "to list nodes, run: pcctl node ls");
    }
    if (!state.spec().nodes().containsKey(successor)) {
      throw ApiException.notFound(
          "node \"" + successor + "\" is not a member of the cluster",
          "add it first; see docs/guides/nodes.md. To list nodes, run: pcctl node ls");
    }
    if (context.lastPass().input().status(successor).isEmpty()) {
      throw ApiException.conflict(
          "cannot replace node %s with %s: %s is unreachable".formatted(old, successor, successor),
          "check its power and network");
    }
    new NodeRemovalCheck(context, old).checkManager(self);
  }

  /**
   * Gives the new node the old one's place in the storage and managers sections, and its labels.
   */
  static String takeOver(String yaml, NodeName old, NodeName successor) {
    Pattern name = Pattern.compile("(?<![\\w./-])" + Pattern.quote(old.value()) + "(?![\\w./:-])");
    String renamed =
        SECTION
            .splitAsStream(yaml)
            .map(
                section ->
                    section.startsWith("storage:") || section.startsWith("managers:")
                        ? name.matcher(section).replaceAll(successor.value())
                        : section)
            .collect(Collectors.joining());
    ClusterSpec spec = SpecUpdater.parseSpec(renamed);
    NodeSpec oldNode = spec.nodes().get(old);
    NodeSpec newNode = spec.nodes().get(successor);
    if (oldNode == null || newNode == null || oldNode.labels().isEmpty()) {
      return renamed;
    }
    TreeMap<LabelName, String> labels = new TreeMap<>(oldNode.labels());
    labels.putAll(newNode.labels());
    return NodeYamlEditor.edit(
        renamed,
        spec.withNodes(SortedCopies.with(spec.nodes(), successor, newNode.withLabels(labels))),
        successor);
  }

  /** Removes the old node if the leader's last plan waits for nothing else. */
  public void removeReplacedNode() throws InterruptedException {
    for (Operation operation : context.state().ledger().operations().running()) {
      if (operation.task() instanceof OperationTask.ReplaceNode task && isReady(operation, task)) {
        try {
          remove(task);
        } catch (ApiException e) {
          fail(operation, task, e);
        }
      }
    }
  }

  private boolean isReady(Operation operation, OperationTask.ReplaceNode task) {
    ReconcilePass pass = context.lastPass();
    Reason phase =
        new Reason.InProgress(operation.id(), OperationTask.ReplaceNode.REMOVAL_PHASE, 0, 0);
    return pass.state().ledger().revision() == context.state().ledger().revision()
        && pass.plan().waiting().stream().anyMatch(item -> item.reason().equals(phase))
        && NodeOutageSafetyCheck.checkNodeLoss(pass.input(), task.oldNode())
            instanceof NodeOutageSafetyCheck.Result.Safe;
  }

  private void remove(OperationTask.ReplaceNode task) throws InterruptedException {
    ClusterState state = context.state();
    NodeName old = task.oldNode();
    NodeRemovalCheck removal = new NodeRemovalCheck(context, old);
    removal.check(self);
    String yaml = context.history().yaml(state);
    if (state.spec().nodes().containsKey(old)) {
      yaml = NodeYamlEditor.edit(yaml, removal.specWithoutNode(), old);
    }
    new SpecUpdater(context)
        .applySpec(
            new SpecUpdater.SpecUpdate(
                state.ledger().revision(),
                yaml,
                "rm " + old + ", replaced by " + task.newNode(),
                Optional.of(old)),
            RequestContext.of(Caller.manager(self.value(), "local")),
            EventType.NODE_REMOVED,
            EventSubject.node(old));
  }

  private void fail(Operation operation, OperationTask.ReplaceNode task, ApiException cause)
      throws InterruptedException {
    String message =
        "the bricks were moved to %s, but %s was not removed: %s; to remove it, run: pcctl node rm %s"
            .formatted(task.newNode(), task.oldNode(), cause.getMessage(), task.oldNode());
    context.change(
        StateChangeRequest.writing(
            new LedgerEntry.OperationFinished(
                operation.id(), Operation.State.FAILED, Optional.of(message))));
  }
}
