package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.workload.Catalogue;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.spec.yaml.IngressEditor;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.deploy.AddedCatalogue;
import org.personalcontainers.manager.workload.deploy.AppDeployment;
import org.personalcontainers.manager.workload.deploy.CatalogueStack;
import org.personalcontainers.manager.workload.deploy.FormValues;
import org.personalcontainers.manager.workload.deploy.PreparedDeployment;
import org.personalcontainers.manager.workload.deploy.StackHistoryView;

/** Endpoints that deploy an app, a built-in stack or compose text without local files. */
record DeployFormEndpoints(ApiContext context, StackEndpoints stacks) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(WorkloadApi.LIST_CATALOGUE, _ -> CatalogueStack.list(context)),
        ApiRoute.of(
            WorkloadApi.GET_CATALOGUE_FORM,
            request -> CatalogueStack.of(context, stack(request)).form()),
        ApiRoute.of(WorkloadApi.DEPLOY_FROM_CATALOGUE, this::deployFromCatalogue),
        ApiRoute.of(
            WorkloadApi.GET_CATALOGUE_FILES,
            request -> new AddedCatalogue(context).require(stack(request))),
        ApiRoute.of(
            WorkloadApi.ADD_TO_CATALOGUE,
            (request, files) -> new AddedCatalogue(context).add(request, stack(request), files)),
        ApiRoute.of(
            WorkloadApi.REMOVE_FROM_CATALOGUE,
            request -> new AddedCatalogue(context).remove(request, stack(request))),
        ApiRoute.of(
            WorkloadApi.GET_APP,
            request ->
                FormValues.field(
                    "stack",
                    () ->
                        new StackHistoryView(context, stack(request))
                            .source()
                            .requireApp(stack(request)))),
        ApiRoute.of(
            WorkloadApi.CREATE_APP,
            (request, change) -> deploy(request, app(request, change).create(), false)),
        ApiRoute.of(
            WorkloadApi.DEPLOY_APP,
            (request, change) ->
                deploy(
                    request,
                    app(request, change).replace(request.isSet(ApiParameters.OVERWRITE)),
                    false)),
        ApiRoute.of(
            WorkloadApi.UPDATE_APP,
            (request, change) -> deploy(request, app(request, change).update(), false)),
        ApiRoute.of(
            WorkloadApi.DEPLOY_COMPOSE,
            (request, form) ->
                deploy(
                    request, PreparedDeployment.ofCompose(context, stack(request), form), false)));
  }

  private AppDeployment app(ApiRequest request, AppChange change) {
    return new AppDeployment(context, stack(request), change.mapLogins(FormValues::hashLogins));
  }

  /** Throws unless this manager is the leader, before the stack's stored values are read. */
  private StackName stack(ApiRequest request) {
    context.lastPass();
    return request.path(ApiParameters.STACK);
  }

  private DeployStackResult deploy(
      ApiRequest request, PreparedDeployment prepared, boolean setsEmail)
      throws InterruptedException {
    DeployStackResult result =
        stacks.deploy(request, prepared.request(), prepared.edit(), setsEmail);
    return (prepared.resetsApp() ? result.withAppReset() : result)
        .withNotices(
            Stream.concat(prepared.notices().stream(), result.notices().stream()).toList());
  }

  /** Saves the email address last, so that an invalid deployment changes nothing. */
  private DeployStackResult deployFromCatalogue(ApiRequest request, Catalogue.DeployRequest form)
      throws InterruptedException {
    StackName name = stack(request);
    PreparedDeployment prepared = CatalogueStack.of(context, name).prepare(form.values());
    if (form.email().isEmpty()) {
      return deploy(request, prepared, false);
    }
    request.caller().require(UserRole.ADMIN, "setting the email address");
    SpecUpdater.SpecUpdate update = withEmail(form.email().get(), "stack deploy " + name);
    DeployStackResult result = deploy(request, prepared, true);
    new SpecUpdater(context)
        .applySpec(update, request, EventType.SPEC_CHANGED, EventSubject.CLUSTER);
    return result;
  }

  private SpecUpdater.SpecUpdate withEmail(String text, String reason) {
    EmailAddress email = FormValues.field("email", () -> new EmailAddress(text));
    ClusterState state = context.state();
    String yaml = context.history().yaml(state);
    Optional<String> edited =
        state.spec().ingress().email().equals(Optional.of(email))
            ? Optional.of(yaml)
            : IngressEditor.withEmail(email, yaml);
    return new SpecUpdater.SpecUpdate(
        state.ledger().revision(),
        edited.orElseThrow(() ->
            ApiException.unprocessable(
                "email: cannot add the address to cluster.yml automatically",
                "omit it, and set ingress.email in cluster.yml")),
        reason);
  }
}
