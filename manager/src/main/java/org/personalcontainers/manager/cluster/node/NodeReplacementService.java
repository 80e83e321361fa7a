package org.personalcontainers.manager.cluster.node;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.NodeReplacementResult;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.IngressSpec.NodeSelection;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.BrickLayout;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.manager.store.history.SpecHistory;

/** Starts the replacement of a node with a member of another name. The planner does the rest. */
public record NodeReplacementService(ApiContext context) {
  private static final Pattern SECTION = Pattern.compile("^(?=[a-z])", Pattern.MULTILINE);

  public NodeReplacementResult start(RequestContext request, NodeName old, NodeName successor)
      throws InterruptedException {
    ClusterState state = context.state();
    List<BrickLocation> bricks = bricksOn(state.ledger(), old, successor);
    OperationTask task = task(state.ledger(), old, successor, bricks);
    checkNodes(state, old, successor, bricks);
    OperationService.checkNoConflict(state, task.scope());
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
        request.isDryRun()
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

  /** Repeats an attempt that stopped after the bricks were moved, so that it updates the mounts. */
  private static OperationTask task(
      Ledger ledger, NodeName old, NodeName successor, List<BrickLocation> bricks) {
    OperationTask task = new MaintenanceTask.ReplaceNode(old, successor, bricks);
    return ledger.operations().unfinishedLike(task).map(Operation::task).orElse(task)
                instanceof MaintenanceTask.ReplaceNode earlier
            && bricks.isEmpty()
        ? new MaintenanceTask.ReplaceNode(old, successor, earlier.bricks())
        : task;
  }

  private List<BrickLocation> bricksOn(Ledger ledger, NodeName old, NodeName successor) {
    List<BrickLocation> bricks = new ArrayList<>();
    for (var entry : ledger.volumes().entrySet()) {
      var name = entry.getKey();
      var volume = entry.getValue();
      if (volume instanceof VolumeRecord.Created created
          && created.bricks().stream().anyMatch(brick -> brick.node().equals(old))) {
        checkMovable(name, created, old, successor);
        created.bricks().stream().filter(brick -> brick.node().equals(old)).forEach(bricks::add);
      }
    }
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
    new NodeRemovalCheck(context, old).checkNotLast();
  }

  /**
   * Gives the new node the old one's place in the storage and managers sections, its labels and its
   * ingress. The old node keeps its ingress until it is removed.
   */
  static String takeOver(String yaml, NodeName old, NodeName successor) {
    Pattern name = Pattern.compile("(?<![\\w./-])" + Pattern.quote(old.value()) + "(?![\\w./:-])");
    String renamed =
        SECTION
            .splitAsStream(yaml)
            .map(section ->
                section.startsWith("storage:") || section.startsWith("managers:")
                    ? name.matcher(section).replaceAll(successor.value())
                    : section)
            .collect(Collectors.joining());
    ClusterSpec spec = SpecUpdater.parseSpec(renamed);
    ClusterSpec.Builder desired = spec.toBuilder();
    if (spec.ingress().nodes() instanceof NodeSelection.Listed(var listed)
        && listed.contains(old)) {
      TreeSet<NodeName> both = new TreeSet<>(listed);
      both.add(successor);
      desired.ingress(spec.ingress().toBuilder().nodes(new NodeSelection.Listed(both)).build());
    }
    NodeSpec oldNode = spec.nodes().get(old);
    NodeSpec newNode = spec.nodes().get(successor);
    if (oldNode == null || newNode == null || oldNode.labels().isEmpty()) {
      return NodeYamlEditor.withSections(renamed, desired.build());
    }
    TreeMap<LabelName, String> labels = new TreeMap<>(oldNode.labels());
    labels.putAll(newNode.labels());
    desired.nodes(SortedCopies.with(spec.nodes(), successor, newNode.withLabels(labels)));
    return NodeYamlEditor.edit(renamed, desired.build(), successor);
  }

  /** Returns the writes that add the new cluster.yml to the history and revoke the node's key. */
  public static List<DocumentWrite> writes(
      SortedMap<DocumentName, StoredDocument> documents,
      ClusterState state,
      LedgerEntry.NodeReplaced entry) {
    Operation operation = state.ledger().operations().get(entry.id()).orElseThrow();
    ClusterState next = state.with(entry);
    SpecHistory history = new SpecHistory(documents);
    RevisionList.Entry revision =
        new RevisionList.Entry(
            next.ledger().revision(),
            Instant.now(),
            operation.requestedBy(),
            "rm " + entry.oldNode());
    String yaml = NodeYamlEditor.remove(history.yaml(state), next.spec(), Set.of(entry.oldNode()));
    List<DocumentWrite> writes = new ArrayList<>(history.writes(state, revision, yaml));
    writes.addAll(AdmissionRevocation.writes(documents, entry.oldNode()));
    return writes;
  }
}
