package org.personalcontainers.manager.join;

import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinCodecs;

/** The root-only endpoints on the Unix socket, to which the local agent forwards join requests. */
public final class JoinRequestEndpoints {
  private static final JsonCodec<ApiError> ERROR = JsonCodec.of(ApiError.class);

  private final NodeAdmission admission;

  public JoinRequestEndpoints(NodeAdmission admission) {
    this.admission = admission;
  }

  /** Returns the handlers by method and path. */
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
    return admission
        .challenge(hello)
        .map(proof -> new JoinChallenge(hello.transcript().serverNonce(), proof))
        .map(challenge -> ServerResponse.json(JoinCodecs.CHALLENGE.write(challenge)))
        .orElseGet(() -> ServerResponse.error(ErrorCode.NOT_FOUND, "unknown join key"));
  }

  private ServerResponse poll(ServerRequest request) throws InterruptedException {
    return ServerResponse.json(
        JoinCodecs.DECISION.write(admission.poll(JoinCodecs.FORWARDED_POLL.read(request.body()))));
  }
}
