package org.personalcontainers.manager.api;

import java.time.temporal.ChronoUnit;
import java.util.List;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.api.RecoveryResult;
import org.personalcontainers.core.api.RevisionList;
import org.personalcontainers.core.api.SpecRevision;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.ClusterName;
import org.personalcontainers.manager.reconciler.ClusterState;
import org.personalcontainers.transport.http.ServerResponse;

/** Endpoints for the spec, its history, and plan previews. */
record SpecEndpoints(ApiContext context) {
  private static final JsonCodec<SpecRevision> SPEC = JsonCodec.of(SpecRevision.class);
  private static final JsonCodec<ApplySpecResult> SPEC_CHANGE = JsonCodec.of(ApplySpecResult.class);
  private static final JsonCodec<PlanResponse> PLAN_RESPONSE = JsonCodec.of(PlanResponse.class);
  private static final JsonCodec<PlanResponse.Request> PLAN_REQUEST =
      JsonCodec.of(PlanResponse.Request.class);
  private static final JsonCodec<RevisionList> HISTORY = JsonCodec.of(RevisionList.class);
  private static final JsonCodec<RevisionList.Revision> REVISION =
      JsonCodec.of(RevisionList.Revision.class);
  private static final JsonCodec<RecoveryResult> RECOVERY = JsonCodec.of(RecoveryResult.class);
  private static final JsonCodec<RevisionList.RollbackTarget> ROLLBACK =
      JsonCodec.of(RevisionList.RollbackTarget.class);

  List<Endpoint> all() {
    return List.of(
        Endpoint.get(
            "/v1/spec",
            SpecRevision.class,
            "Get cluster.yml as it was written, including comments",
            this::spec),
        new Endpoint(
            "PUT",
            "/v1/spec",
            java.util.Optional.of(SpecRevision.class),
            java.util.Optional.of(ApplySpecResult.class),
            "Apply cluster.yml; `revision` is the revision that the change is based on; an"
                + " unchanged text writes nothing; supports `?dry=yes`; 409 with a diff if the spec"
                + " has changed since; 422 if it is invalid. `?unseen=yes` means that the client"
                + " has not read that revision; the text of an older revision then gives 409",
            this::apply),
        Endpoint.post(
            "/v1/plan",
            PlanResponse.Request.class,
            PlanResponse.class,
            "Preview all steps for the current or a given cluster.yml, without changing anything",
            this::plan),
        Endpoint.get(
            "/v1/history",
            RevisionList.class,
            "List the last 100 revisions, newest first",
            this::history),
        Endpoint.get(
            "/v1/history/{revision}",
            RevisionList.Revision.class,
            "Get one revision in full",
            this::revision),
        Endpoint.post(
            "/v1/rollback",
            RevisionList.RollbackTarget.class,
            ApplySpecResult.class,
            "Apply an older revision as a new one; supports `?dry=yes`",
            this::rollback),
        new Endpoint(
            "POST",
            "/v1/recovery",
            java.util.Optional.empty(),
            java.util.Optional.of(RecoveryResult.class),
            "Resume a manager whose data is older than the state that the nodes have seen; supports"
                + " `?dry=yes`; 409 if there is nothing to recover",
            this::recover));
  }

  private ServerResponse recover(ApiRequest apiRequest) {
    return ApiResponses.of(RECOVERY, context.recover(apiRequest));
  }

  private ServerResponse spec(ApiRequest apiRequest) {
    ClusterState state = context.state();
    return ApiResponses.of(
        SPEC, new SpecRevision(state.ledger().revision(), context.history().yaml(state)));
  }

  private ServerResponse apply(ApiRequest apiRequest) throws InterruptedException {
    SpecRevision submitted = apiRequest.body(SPEC);
    String yaml = checkClusterName(submitted.yaml());
    if (apiRequest.query("unseen").isPresent()) {
      checkNotOldRevision(yaml);
    }
    String reason = apiRequest.query("reason").orElse("apply");
    ApiContext.SpecUpdate update = new ApiContext.SpecUpdate(submitted.revision(), yaml, reason);
    return ApiResponses.of(
        SPEC_CHANGE,
        context.applySpec(update, apiRequest, EventType.SPEC_CHANGED, EventSubject.CLUSTER));
  }

  /** Applying another cluster's file would remove everything from this cluster's spec. */
  private String checkClusterName(String yaml) {
    ClusterName cluster = context.state().spec().cluster();
    ClusterName nameInFile = context.parseSpec(yaml).cluster();
    if (!nameInFile.equals(cluster)) {
      throw ApiException.unprocessable(
          "the file is for cluster \""
              + nameInFile
              + "\", but this is cluster \""
              + cluster
              + "\"; nothing was changed",
          "a cluster cannot be renamed; to find the other cluster's context, run: pcctl context"
              + " ls");
    }
    return yaml;
  }

  /** An old copy of the file would silently undo all later changes. */
  private void checkNotOldRevision(String yaml) {
    if (context.parseSpec(yaml).equals(context.state().spec())) {
      return;
    }
    long currentRevision = context.state().ledger().revision();
    context
        .history()
        .findByText(yaml)
        .filter(entry -> entry.revision() < currentRevision)
        .ifPresent(
            entry -> {
              throw oldRevision(entry, currentRevision);
            });
  }

  private static ApiException oldRevision(RevisionList.Entry entry, long currentRevision) {
    long laterChanges = currentRevision - entry.revision();
    return ApiException.conflict(
        "the file matches old revision %d from %s, and would undo %s; nothing was changed"
            .formatted(
                entry.revision(),
                entry.at().truncatedTo(ChronoUnit.SECONDS),
                laterChanges == 1 ? "1 later change" : laterChanges + " later changes"),
        "to roll back, run: pcctl cluster rollback %d; to apply the file anyway, add --revision %d"
            .formatted(entry.revision(), currentRevision));
  }

  private ServerResponse plan(ApiRequest apiRequest) {
    ClusterState desired =
        apiRequest
            .body(PLAN_REQUEST)
            .yaml()
            .map(yaml -> context.stateWithSpec(checkClusterName(yaml), apiRequest))
            .orElseGet(context::state);
    return ApiResponses.of(PLAN_RESPONSE, context.plan(desired));
  }

  private ServerResponse history(ApiRequest apiRequest) {
    context.state();
    return ApiResponses.of(HISTORY, new RevisionList(context.history().entries()));
  }

  private ServerResponse revision(ApiRequest apiRequest) {
    context.state();
    return ApiResponses.of(
        REVISION, revision(ApiRequest.number("revision ", apiRequest.pathParameter("revision"))));
  }

  private RevisionList.Revision revision(long revision) {
    return context
        .history()
        .find(revision)
        .orElseThrow(
            () ->
                ApiException.notFound(
                    "revision " + revision + " does not exist or is no longer in the history",
                    "to list revisions, run: pcctl cluster history"));
  }

  private ServerResponse rollback(ApiRequest apiRequest) throws InterruptedException {
    RevisionList.RollbackTarget request = apiRequest.body(ROLLBACK);
    String yaml = revision(request.to()).yaml();
    ApiContext.SpecUpdate update =
        new ApiContext.SpecUpdate(request.revision(), yaml, "rollback to " + request.to());
    return ApiResponses.of(
        SPEC_CHANGE,
        context.applySpec(update, apiRequest, EventType.SPEC_CHANGED, EventSubject.CLUSTER));
  }
}
