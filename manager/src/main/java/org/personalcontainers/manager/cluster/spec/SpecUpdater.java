package org.personalcontainers.manager.cluster.spec;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.store.history.LineDiff;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Validates and applies changes to cluster.yml. */
public record SpecUpdater(ApiContext context) {
  public static ClusterSpec parseSpec(String yaml) {
    return switch (ClusterYaml.parse("cluster.yml", yaml)) {
      case ClusterSpecResult.Valid(ClusterSpec spec, var origins) -> spec;
      case ClusterSpecResult.Invalid(List<FileProblem> problems) ->
          throw ApiException.invalidSpec(problems);
    };
  }

  /** Returns the cluster state that applying the given cluster.yml would produce. */
  public ClusterState stateWithSpec(String yaml, RequestContext apiRequest) {
    ClusterState state = context.state();
    return new SpecUpdate(state.ledger().revision(), yaml, "")
        .toChange(context, apiRequest)
        .validatedNextState(state)
        .state();
  }

  /** Applies a spec update. Writes nothing for a dry run or if the text is unchanged. */
  public ApplySpecResult applySpec(
      SpecUpdate update, RequestContext apiRequest, EventType type, EventSubject subject)
      throws InterruptedException {
    ClusterState state = context.state();
    ApplySpecChange change = update.toChange(context, apiRequest);
    if (update.revision() != state.ledger().revision()) {
      throw change.outdated(state);
    }
    String before = context.history().yaml(state);
    if (change.yaml().equals(before)
        && update.removed().isEmpty()
        && update.operation().isEmpty()) {
      return new ApplySpecResult(
          ApplySpecResult.Outcome.UNCHANGED, update.revision(), "", context.plan(state));
    }
    ClusterState next = change.validatedNextState(state).state();
    new BrickChangeCheck(context).check(state, next);
    if (!next.spec().ingress().vip().equals(state.spec().ingress().vip())) {
      checkVip(next.spec(), context.planningInput(state));
    }
    PlanResponse plan = context.plan(next);
    String diff = LineDiff.of(before, change.yaml());
    if (apiRequest.isDryRun()) {
      return new ApplySpecResult(ApplySpecResult.Outcome.DRY_RUN, update.revision(), diff, plan);
    }
    commit(change);
    context.recordEvent(
        apiRequest,
        type,
        subject,
        "changed cluster.yml to revision " + next.ledger().revision() + ": " + update.reason());
    return new ApplySpecResult(
        ApplySpecResult.Outcome.CHANGED, next.ledger().revision(), diff, plan);
  }

  /** One node checks it now. The others do when they configure it. */
  private void checkVip(ClusterSpec spec, PlanningInput input) {
    for (NodeSpec node : spec.nodes().values()) {
      Optional<ProbeResponse.Address> result =
          FloatingAddress.of(spec, node.name(), false)
              .filter(
                  it -> input.status(node.name()).isPresent() && !input.mayHoldVip(it.address()))
              .flatMap(
                  it ->
                      context
                          .agents()
                          .trySend(
                              node, AgentEndpoints.CHECK_VIP.call(it), AgentConnector.TIMEOUT));
      if (result.isPresent()) {
        result
            .get()
            .problem()
            .ifPresent(
                problem -> {
                  throw ApiException.unprocessable(
                      "ingress.vip: " + problem + "; nothing was changed", FloatingAddress.REMEDY);
                });
        return;
      }
    }
  }

  private void commit(ApplySpecChange change) throws InterruptedException {
    switch (context.cluster().change(change)) {
      case CommitResult.Committed done -> {}
      case CommitResult.Rejected rejected -> throw rejection(change, rejected);
      case CommitResult.Unknown(String reason) -> throw new UnknownOutcomeException(reason);
    }
  }

  private ApiException rejection(ApplySpecChange change, CommitResult.Rejected rejected) {
    ClusterState current = context.state();
    return current.ledger().revision() == change.revision()
        ? ApiException.notCommitted(rejected)
        : change.outdated(current);
  }

  /**
   * A new cluster.yml submitted by a client.
   *
   * @param revision the revision that the client based it on
   * @param removed the node that this update removes from the cluster
   * @param operation started in the same commit
   */
  public record SpecUpdate(
      long revision,
      String yaml,
      String reason,
      Optional<NodeName> removed,
      Optional<OperationTask> operation) {
    public SpecUpdate(long revision, String yaml, String reason, Optional<NodeName> removed) {
      this(revision, yaml, reason, removed, Optional.empty());
    }

    public SpecUpdate(long revision, String yaml, String reason) {
      this(revision, yaml, reason, Optional.empty());
    }

    /** Adds the block store to the file if it exists, or if a stack of the file needs it. */
    private ApplySpecChange toChange(ApiContext context, RequestContext apiRequest) {
      ClusterState state = context.state();
      String text = BlockStoreEditor.keep(yaml, state.spec());
      ClusterSpec spec = parseSpec(text);
      if (spec.stacks().equals(state.spec().stacks())
          && spec.ingress().equals(state.spec().ingress())) {
        return toChange(context, apiRequest, text, Collections.emptySortedMap());
      }
      var volumes = context.dockerVolumes(context.planningInput(state), false);
      ApplySpecChange change = toChange(context, apiRequest, text, volumes);
      return BlockStoreEditor.isMissing(change.nextState(state).state())
          ? toChange(context, apiRequest, BlockStoreEditor.enable(text), volumes)
          : change;
    }

    private ApplySpecChange toChange(
        ApiContext context,
        RequestContext apiRequest,
        String text,
        SortedMap<NodeName, DockerVolumes> volumes) {
      return new ApplySpecChange(
          context,
          revision,
          parseSpec(text),
          text,
          volumes,
          reason,
          removed,
          operation,
          context.attribution(apiRequest));
    }
  }
}
