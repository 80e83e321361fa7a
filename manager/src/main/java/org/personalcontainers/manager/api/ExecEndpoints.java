package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.manager.workload.exec.ExecRelay;
import org.personalcontainers.transport.http.ServerResponse;

/** Endpoints for commands in containers. */
record ExecEndpoints(ExecRelay relay) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.streaming(
            WorkloadApi.EXEC,
            (request, body) ->
                ServerResponse.stream(
                    "text/event-stream",
                    ExecEvent.MAX_STALL,
                    relay.prepare(request, request.path(STACK), body))),
        ApiRoute.of(
            WorkloadApi.SEND_EXEC_INPUT,
            (request, body) ->
                relay.send(request.caller(), request.path(ApiParameters.EXEC_SESSION), body)));
  }
}
