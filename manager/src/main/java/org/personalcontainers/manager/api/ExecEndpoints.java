package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ExecEvent;
import org.personalcontainers.core.api.ExecInput;
import org.personalcontainers.core.api.ExecRequest;
import org.personalcontainers.manager.workload.exec.ExecRelay;
import org.personalcontainers.transport.http.ServerResponse;

/** The endpoints that run commands in containers. */
record ExecEndpoints(ExecRelay relay) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.streaming(ApiEndpoints.EXEC, this::exec),
        ApiRoute.of(ApiEndpoints.SEND_EXEC_INPUT, this::send));
  }

  private ServerResponse exec(ApiRequest request, ExecRequest body) {
    return ServerResponse.stream(
        "text/event-stream",
        ExecEvent.MAX_STALL,
        relay.prepare(request, request.path(ApiParameters.STACK), body));
  }

  private ExecInput.Result send(ApiRequest request, ExecInput body) {
    return relay.send(request.caller(), request.path(ApiParameters.EXEC_SESSION), body);
  }
}
