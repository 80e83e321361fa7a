package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.NODE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.NodeDetails;
import org.personalcontainers.core.api.cluster.NodeLabelChange;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.AdmissionRecord;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.cluster.node.DrainCheck;
import org.personalcontainers.manager.cluster.node.NodeRemovalCheck;
import org.personalcontainers.manager.cluster.node.NodeReplacementService;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.monitoring.status.NodeListBuilder;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.transport.identity.KeyFingerprint;

/** Node endpoints. Each change edits only that node's lines in cluster.yml. */
record NodeEndpoints(
    ApiContext context, Supplier<HealthMonitor> health, Admissions admissions, NodeName self) {

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ClusterApi.LIST_NODES, this::nodes),
        ApiRoute.of(ClusterApi.GET_NODE, this::node),
        ApiRoute.of(ClusterApi.ADMIT_NODE, this::admit),
        ApiRoute.of(ClusterApi.REPLACE_NODE, this::replace),
        ApiRoute.of(
            ClusterApi.REPLACE_NODE_WITH,
            request ->
                new NodeReplacementService(context)
                    .start(request, request.path(NODE), request.path(ApiParameters.SUCCESSOR))),
        ApiRoute.of(ClusterApi.LABEL_NODE, this::label),
        ApiRoute.of(ClusterApi.DRAIN_NODE, this::drain),
        ApiRoute.of(ClusterApi.ACTIVATE_NODE, this::activate),
        ApiRoute.of(ClusterApi.REMOVE_NODE, this::remove));
  }

  private NodeList nodes(ApiRequest apiRequest) throws InterruptedException {
    return new NodeList(NodeListBuilder.all(health.get().verifiedSnapshot()), admissions.pending());
  }

  private NodeDetails node(ApiRequest apiRequest) throws InterruptedException {
    NodeName name = apiRequest.path(NODE);
    ClusterSnapshot snapshot = health.get().verifiedSnapshot();
    NodeListBuilder view = new NodeListBuilder(snapshot.input());
    ClusterStatus.Node found =
        NodeListBuilder.all(snapshot).stream()
            .filter(node -> node.name().equals(name))
            .findFirst()
            .orElseThrow(() -> notFound(name));
    List<PlanResponse.Wait> waiting =
        PlanView.waits(snapshot.plan()).stream()
            .filter(wait -> wait.node().equals(Optional.of(name)))
            .toList();
    return new NodeDetails(found, view.facts(name), waiting);
  }

  private ApiException notFound(NodeName name) {
    return AdmissionRevocation.isAdmitted(context.cluster().documents(), name)
        ? ApiException.notFound(
            "node \"" + name + "\" is not in cluster.yml, but it was admitted and never removed",
            "add the node to cluster.yml again; or, to free its name for another machine, run:"
                + " pcctl node rm "
                + name)
        : ApiException.notFound(
            "node \"" + name + "\" not found",
            "available nodes: "
                + NameListFormatter.format(context.state().spec().nodes().keySet())
                + "; for details, run: pcctl node ls");
  }

  private NoBody admit(ApiRequest apiRequest) throws InterruptedException {
    context.state();
    NodeName name = apiRequest.path(NODE);
    return respond(
        apiRequest,
        name,
        EventType.NODE_ADMITTED,
        "admitted node " + name,
        admissions.admit(name, expectedKey(apiRequest), apiRequest.actor()));
  }

  /**
   * Returns the fingerprint that the operator confirmed. A different machine may be using the name
   * by now.
   */
  private static Optional<KeyFingerprint> expectedKey(ApiRequest apiRequest) {
    try {
      return apiRequest.query(ApiParameters.FINGERPRINT).map(KeyFingerprint::new);
    } catch (IllegalArgumentException invalid) {
      throw ApiException.badRequest(
          "invalid parameter \"fingerprint\": " + invalid.getMessage(),
          "to list nodes, run: pcctl node ls");
    }
  }

  /**
   * A reachable member cannot be replaced, because two machines would share one name. A repeated
   * request succeeds, because revoking the old key can interrupt the response to a follower.
   */
  private NoBody replace(ApiRequest apiRequest) throws InterruptedException {
    NodeName name = requireNode(context.state(), apiRequest.path(NODE)).name();
    if (AdmissionRecord.of(context.cluster().documents(), name)
        .filter(record -> expectedKey(apiRequest).equals(Optional.of(record.key().fingerprint())))
        .isPresent()) {
      return NoBody.INSTANCE;
    }
    if (context.lastPass().input().status(name).isPresent()) {
      throw ApiException.conflict(
          "cannot replace node " + name + ": it is still reachable",
          "shut down the old machine first, or give the new machine a different host name");
    }
    String action = "replaced node " + name;
    return respond(
        apiRequest,
        name,
        EventType.NODE_REPLACED,
        action,
        admissions.replace(name, expectedKey(apiRequest), apiRequest.actor()));
  }

  private NoBody respond(
      ApiRequest apiRequest,
      NodeName name,
      EventType type,
      String action,
      Admissions.Result result) {
    return switch (result) {
      case Admissions.Result.Admitted admitted -> {
        context.recordEvent(apiRequest, type, EventSubject.node(name), action);
        yield NoBody.INSTANCE;
      }
      case Admissions.Result.NoJoinRequest none ->
          throw ApiException.notFound(
              "no pending join request from node \"" + name + "\"",
              "check that the node's join.yml lists a running cluster node; to see the log, run on"
                  + " the new node: journalctl -u personal-containers-agent");
      case Admissions.Result.Rejected(String message, String remedy) ->
          throw ApiException.conflict(message, remedy);
      case Admissions.Result.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
    };
  }

  private ApplySpecResult label(ApiRequest apiRequest, NodeLabelChange labels)
      throws InterruptedException {
    return change(
        apiRequest,
        "label " + apiRequest.path(NODE),
        node -> node.withLabels(applyLabels(node, labels)));
  }

  private static SortedMap<LabelName, String> applyLabels(NodeSpec node, NodeLabelChange labels) {
    TreeMap<LabelName, String> all = new TreeMap<>(node.labels());
    all.putAll(labels.set());
    all.keySet().removeAll(labels.remove());
    return all;
  }

  private ApplySpecResult drain(ApiRequest apiRequest) throws InterruptedException {
    NodeSpec node = requireNode(context.state(), apiRequest.path(NODE));
    List<PlanResponse.Wait> warnings =
        node.availability() == Availability.DRAIN
            ? List.of()
            : DrainCheck.check(context, node.name());
    return withWarnings(warnings, setAvailability(apiRequest, "drain", Availability.DRAIN));
  }

  private ApplySpecResult activate(ApiRequest apiRequest) throws InterruptedException {
    return setAvailability(apiRequest, "activate", Availability.ACTIVE);
  }

  private ApplySpecResult setAvailability(
      ApiRequest apiRequest, String action, Availability desired) throws InterruptedException {
    return change(
        apiRequest, action + " " + apiRequest.path(NODE), node -> node.withAvailability(desired));
  }

  /** Adds the warnings to the plan, which the user reads before confirming. */
  private static ApplySpecResult withWarnings(
      List<PlanResponse.Wait> warnings, ApplySpecResult specChange) {
    PlanResponse plan = specChange.plan();
    List<PlanResponse.Wait> waiting = new ArrayList<>(warnings);
    waiting.addAll(plan.waiting());
    PlanResponse full = new PlanResponse(plan.cluster(), plan.revision(), plan.steps(), waiting);
    return new ApplySpecResult(
        specChange.outcome(), specChange.revision(), specChange.diff(), full);
  }

  /**
   * Requires a pass at the current revision, because an older pass still counts nodes that have
   * just been removed.
   */
  private void checkSafe(ClusterState state, NodeName name) {
    ReconcilePass pass = context.lastPass();
    if (pass.state().ledger().revision() != state.ledger().revision()) {
      throw ApiException.unavailable(
          "cannot check whether node %s is safe to remove: the nodes have not reported their status since the last change"
              .formatted(name),
          "try again in a moment");
    }
    if (NodeOutageSafetyCheck.checkNodeLoss(pass.input(), name)
        instanceof NodeOutageSafetyCheck.Result.Unsafe(var reasons)) {
      throw ApiException.conflict(
          "cannot remove node " + name + " now: " + String.join("; ", reasons),
          "wait until this is resolved: pcctl cluster status --watch");
    }
  }

  private NodeSpec requireNode(ClusterState state, NodeName name) {
    return state.spec().node(name).orElseThrow(() -> notFound(name));
  }

  private ApplySpecResult change(
      ApiRequest apiRequest, String reason, UnaryOperator<NodeSpec> change)
      throws InterruptedException {
    ClusterState state = context.state();
    NodeSpec node = requireNode(state, apiRequest.path(NODE));
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(state.spec().nodes());
    nodes.put(node.name(), change.apply(node));
    return applySpec(apiRequest, state, state.spec().withNodes(nodes), reason, Optional.empty());
  }

  private ApplySpecResult remove(ApiRequest apiRequest) throws InterruptedException {
    ClusterState state = context.state();
    NodeName name = apiRequest.path(NODE);
    NodeRemovalCheck removal = new NodeRemovalCheck(context, name);
    if (!removal.exists()) {
      throw notFound(name);
    }
    removal.check(self);
    checkSafe(state, name);
    ApplySpecResult specChange =
        applySpec(
            apiRequest, state, removal.effect().remainingSpec(), "rm " + name, Optional.of(name));
    return withWarnings(removal.dataLossWarnings(), specChange);
  }

  private ApplySpecResult applySpec(
      ApiRequest apiRequest,
      ClusterState state,
      ClusterSpec desired,
      String reason,
      Optional<NodeName> removed)
      throws InterruptedException {
    String before = context.history().yaml(state);
    String yaml =
        desired.equals(state.spec())
            ? before
            : NodeYamlEditor.edit(before, desired, apiRequest.path(NODE));
    var update = new SpecUpdater.SpecUpdate(state.ledger().revision(), yaml, reason, removed);
    EventType type = removed.isPresent() ? EventType.NODE_REMOVED : EventType.NODE_UPDATED;
    return new SpecUpdater(context)
        .applySpec(update, apiRequest, type, EventSubject.node(apiRequest.path(NODE)));
  }
}
