package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.manager.cluster.join.Bootstrapper;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.events.EventLog;

/** The bootstrap endpoints. They are served only on the Unix socket, never on the network. */
public record BootstrapEndpoints(
    Bootstrapper bootstrapper, Function<PlanningInput, PlanResponse> preview, EventLog eventLog) {
  public ApiRouter router() {
    return new ApiRouter(
        List.of(
            ApiRoute.of(
                ClusterApi.PLAN_BOOTSTRAP,
                (_, body) -> toPreview(bootstrapper.dryRun(body.yaml()))),
            ApiRoute.of(ClusterApi.BOOTSTRAP, (request, body) -> create(request, body, false)),
            ApiRoute.of(
                ClusterApi.PLAN_ADOPTION,
                (_, body) -> toPreview(bootstrapper.dryRunAdoption(body.yaml()))),
            ApiRoute.of(ClusterApi.ADOPT, (request, body) -> create(request, body, true))));
  }

  private BootstrapMessages.Preview toPreview(Bootstrapper.DryRunResult result) {
    return switch (result) {
      case Bootstrapper.DryRunResult.Ready(
              String yaml,
              PlanningInput input,
              var missing,
              var checks) ->
          new BootstrapMessages.Preview(yaml, preview.apply(input), missing, checks);
      case Bootstrapper.DryRunResult.Rejected(var rejection) -> throw toException(rejection);
    };
  }

  private BootstrapMessages.Result create(
      ApiRequest apiRequest, BootstrapMessages.Request body, boolean adopt)
      throws InterruptedException {
    boolean resumed = bootstrapper.hasCluster();
    return switch (adopt ? bootstrapper.adopt(body) : bootstrapper.bootstrap(body)) {
      case Bootstrapper.Result.Created(var state) -> {
        if (!resumed) {
          eventLog.record(
              EventType.CLUSTER_BOOTSTRAPPED,
              EventSubject.CLUSTER,
              apiRequest.caller().actor(),
              (adopt ? "adopted cluster " : "bootstrapped cluster ") + state.spec().cluster());
        }
        yield new BootstrapMessages.Result(
            state.spec().cluster(), state.ledger().cluster(), state.ledger().revision());
      }
      case Bootstrapper.Result.Rejected rejection -> throw toException(rejection);
    };
  }

  private static ApiException toException(Bootstrapper.Result.Rejected rejection) {
    ErrorCode fallback = rejection.retryable() ? ErrorCode.UNAVAILABLE : ErrorCode.CONFLICT;
    ErrorCode code = rejection.problems().isEmpty() ? fallback : ErrorCode.INVALID_SPEC;
    return new ApiException(
        new ApiError(
            code, rejection.message(), rejection.remedy(), rejection.problems(), Optional.empty()));
  }
}
