package org.personalcontainers.manager.join;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.BootstrapMessages;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinCodecs;

/**
 * Bootstrap and join endpoints. They are served only on the manager's Unix socket, never on the
 * network.
 */
public final class BootstrapEndpoints {
  private static final JsonCodec<BootstrapMessages.Request> REQUEST =
      JsonCodec.of(BootstrapMessages.Request.class);
  private static final JsonCodec<BootstrapMessages.Preview> PREVIEW =
      JsonCodec.large(BootstrapMessages.Preview.class);
  private static final JsonCodec<BootstrapMessages.Result> RESULT =
      JsonCodec.of(BootstrapMessages.Result.class);
  private static final JsonCodec<ApiError> ERROR = JsonCodec.of(ApiError.class);

  private final Bootstrapper bootstrapper;
  private final NodeAdmission admission;
  private final Function<PlanningInput, PlanResponse> preview;

  public BootstrapEndpoints(
      Bootstrapper bootstrapper,
      NodeAdmission admission,
      Function<PlanningInput, PlanResponse> preview) {
    this.bootstrapper = bootstrapper;
    this.admission = admission;
    this.preview = preview;
  }

  /** Returns the endpoints for local operators. They support {@code ?dry=yes}. */
  public SortedMap<String, RequestHandler> operatorHandlers() {
    SortedMap<String, RequestHandler> handlers = new TreeMap<>();
    handlers.put("POST /v1/bootstrap", this::bootstrap);
    return handlers;
  }

  /** Returns the root-only endpoints, to which the local agent forwards join requests. */
  public SortedMap<String, RequestHandler> agentHandlers() {
    SortedMap<String, RequestHandler> handlers = new TreeMap<>();
    handlers.put(
        "POST /v1/join-requests/hello", request -> handleDecoding(request, this::challenge));
    handlers.put("POST /v1/join-requests/poll", request -> handleDecoding(request, this::poll));
    return handlers;
  }

  private interface Action {
    ServerResponse handle(ServerRequest request) throws InterruptedException;
  }

  private static ServerResponse handleDecoding(ServerRequest request, Action action)
      throws InterruptedException {
    try {
      return action.handle(request);
    } catch (DecodeException e) {
      return error(
          ApiError.of(
              ErrorCode.BAD_REQUEST,
              "invalid request body: " + e.getMessage(),
              "see docs/reference/api.md"));
    }
  }

  private static ServerResponse error(ApiError error) {
    return ServerResponse.json(error.code().status(), ERROR.write(error));
  }

  private ServerResponse challenge(ServerRequest request) {
    ForwardedJoin.Hello hello = JoinCodecs.FORWARDED_HELLO.read(request.body());
    return ServerResponse.json(
        JoinCodecs.CHALLENGE.write(
            new JoinChallenge(hello.transcript().serverNonce(), admission.challenge(hello))));
  }

  private ServerResponse poll(ServerRequest request) throws InterruptedException {
    return ServerResponse.json(
        JoinCodecs.DECISION.write(admission.poll(JoinCodecs.FORWARDED_POLL.read(request.body()))));
  }

  private ServerResponse bootstrap(ServerRequest request) throws InterruptedException {
    return handleDecoding(
        request,
        received -> {
          BootstrapMessages.Request body = REQUEST.read(received.body());
          return received.query().containsKey("dry")
              ? dryRunResponse(bootstrapper.dryRun(body.yaml()))
              : bootstrapResponse(bootstrapper.bootstrap(body));
        });
  }

  private ServerResponse dryRunResponse(Bootstrapper.DryRunResult result) {
    return switch (result) {
      case Bootstrapper.DryRunResult.Ready(String yaml, PlanningInput input, var missing) ->
          ServerResponse.json(
              PREVIEW.write(new BootstrapMessages.Preview(yaml, preview.apply(input), missing)));
      case Bootstrapper.DryRunResult.Rejected(var rejection) -> errorResponse(rejection);
    };
  }

  private static ServerResponse bootstrapResponse(Bootstrapper.Result result) {
    return switch (result) {
      case Bootstrapper.Result.Created(var state) ->
          ServerResponse.json(
              RESULT.write(
                  new BootstrapMessages.Result(
                      state.spec().cluster(),
                      state.ledger().cluster(),
                      state.ledger().revision())));
      case Bootstrapper.Result.Rejected rejection -> errorResponse(rejection);
    };
  }

  /** Returns 422 for an invalid file, 503 for a temporary problem, and 409 otherwise. */
  private static ServerResponse errorResponse(Bootstrapper.Result.Rejected rejection) {
    ErrorCode fallback = rejection.retryable() ? ErrorCode.UNAVAILABLE : ErrorCode.CONFLICT;
    ErrorCode code = rejection.problems().isEmpty() ? fallback : ErrorCode.INVALID_SPEC;
    return error(
        new ApiError(
            code, rejection.message(), rejection.remedy(), rejection.problems(), Optional.empty()));
  }
}
