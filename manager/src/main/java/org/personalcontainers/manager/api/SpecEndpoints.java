package org.personalcontainers.manager.api;

import java.time.temporal.ChronoUnit;
import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.RecoveryResult;
import org.personalcontainers.core.api.cluster.SetVipRequest;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.IngressEditor;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.manager.cluster.spec.DomainService;
import org.personalcontainers.manager.cluster.spec.ShareService;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.store.history.NodeYamlEditor;

/** Endpoints for the spec, its history, and plan previews. */
record SpecEndpoints(ApiContext context, DomainService domains) {

  List<ApiRoute> all() {
    ShareService shares = new ShareService(context);
    return List.of(
        ApiRoute.of(ControlApi.GET_SPEC, this::spec),
        ApiRoute.of(ControlApi.APPLY_SPEC, this::apply),
        ApiRoute.of(ClusterApi.SET_VIP, this::setVip),
        ApiRoute.of(ClusterApi.SET_DOMAIN, (request, body) -> domains.set(body, request)),
        ApiRoute.of(StorageApi.LIST_SHARES, _ -> shares.list()),
        ApiRoute.of(
            StorageApi.SET_SHARE,
            (request, settings) ->
                shares.set(request.path(ApiParameters.SHARE), settings, request)),
        ApiRoute.of(
            StorageApi.REMOVE_SHARE,
            request -> shares.remove(request.path(ApiParameters.SHARE), request)),
        ApiRoute.of(ControlApi.PLAN_SPEC, this::plan),
        ApiRoute.of(ControlApi.LIST_REVISIONS, this::history),
        ApiRoute.of(ControlApi.GET_REVISION, this::getRevision),
        ApiRoute.of(ControlApi.ROLLBACK_SPEC, this::rollback),
        ApiRoute.of(ClusterApi.RECOVER, this::recover));
  }

  private RecoveryResult recover(ApiRequest apiRequest) {
    return context.recover(apiRequest);
  }

  private SpecRevision spec(ApiRequest apiRequest) {
    ClusterState state = context.state();
    return new SpecRevision(state.ledger().revision(), context.history().yaml(state));
  }

  private ApplySpecResult apply(ApiRequest apiRequest, SpecRevision submitted)
      throws InterruptedException {

    String yaml = checkClusterName(submitted.yaml());
    if (apiRequest.isSet(ApiParameters.REJECT_OLD_REVISION)) {
      checkNotOldRevision(yaml);
    }
    String reason = apiRequest.query(ApiParameters.REASON).orElse("apply");
    SpecUpdater.SpecUpdate update = new SpecUpdater.SpecUpdate(submitted.revision(), yaml, reason);
    return new SpecUpdater(context)
        .applySpec(update, apiRequest, EventType.SPEC_CHANGED, EventSubject.CLUSTER);
  }

  private ApplySpecResult setVip(ApiRequest apiRequest, SetVipRequest request)
      throws InterruptedException {
    ClusterState state = context.state();
    ClusterSpec desired =
        state.spec().toBuilder()
            .ingress(state.spec().ingress().toBuilder().vip(request.address()).build())
            .build();
    String yaml =
        NodeYamlEditor.withSections(
            IngressEditor.withVip(request.address(), context.history().yaml(state)), desired);
    return new SpecUpdater(context)
        .applySpec(
            new SpecUpdater.SpecUpdate(state.ledger().revision(), yaml, "vip"),
            apiRequest,
            EventType.SPEC_CHANGED,
            EventSubject.CLUSTER);
  }

  /** Applying another cluster's file would remove everything from this cluster's spec. */
  private String checkClusterName(String yaml) {
    ClusterName cluster = context.state().spec().cluster();
    ClusterName nameInFile = SpecUpdater.parseSpec(yaml).cluster();
    if (!nameInFile.equals(cluster)) {
      throw ApiException.unprocessable(
          "the file is for cluster \"%s\", but this is cluster \"%s\"; nothing was changed"
              .formatted(nameInFile, cluster),
          "a cluster cannot be renamed; to find the other cluster's context, run: pcctl context"
              + " ls");
    }
    return yaml;
  }

  /** An old copy of the file would silently undo all later changes. */
  private void checkNotOldRevision(String yaml) {
    if (SpecUpdater.parseSpec(BlockStoreEditor.keep(yaml, context.state().spec()))
        .equals(context.state().spec())) {
      return;
    }
    long currentRevision = context.state().ledger().revision();
    context
        .history()
        .findByText(yaml)
        .filter(entry -> entry.revision() < currentRevision)
        .ifPresent(entry -> {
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

  private PlanResponse plan(ApiRequest apiRequest, PlanResponse.Request request) {
    ClusterState desired =
        request
            .yaml()
            .map(yaml -> new SpecUpdater(context).stateWithSpec(checkClusterName(yaml), apiRequest))
            .orElseGet(context::state);
    return context.plan(desired);
  }

  private RevisionList history(ApiRequest apiRequest) {
    context.state();
    return new RevisionList(context.history().entries());
  }

  private RevisionList.Revision getRevision(ApiRequest apiRequest) {
    context.state();
    return revision(apiRequest.path(ApiParameters.REVISION));
  }

  private RevisionList.Revision revision(long revision) {
    return context
        .history()
        .find(revision)
        .orElseThrow(() ->
            ApiException.notFound(
                "revision " + revision + " does not exist or is no longer in the history",
                "to list revisions, run: pcctl cluster history"));
  }

  private ApplySpecResult rollback(ApiRequest apiRequest, RevisionList.RollbackTarget request)
      throws InterruptedException {

    String yaml = revision(request.to()).yaml();
    SpecUpdater.SpecUpdate update =
        new SpecUpdater.SpecUpdate(request.revision(), yaml, "rollback to " + request.to());
    return new SpecUpdater(context)
        .applySpec(update, apiRequest, EventType.SPEC_CHANGED, EventSubject.CLUSTER);
  }
}
