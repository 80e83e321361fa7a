package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ExecEvent;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.exec.ExecRelay;
import org.personalcontainers.manager.workload.registry.ImageUpdater;
import org.personalcontainers.manager.workload.registry.PushedImages;
import org.personalcontainers.manager.workload.registry.RegistryLogins;
import org.personalcontainers.manager.workload.schedule.JobController;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;
import org.personalcontainers.transport.http.ServerResponse;

/** Endpoints for tasks, commands in containers, images, registries and scheduled jobs. */
record WorkloadEndpoints(ApiContext context, StackTaskLookup tasks) {
  List<ApiRoute> all() {
    PushedImages images = new PushedImages(context);
    RegistryLogins logins = new RegistryLogins(context);
    JobController jobs = new JobController(context);
    return List.of(
        ApiRoute.of(ApiEndpoints.LIST_STACK_TASKS, request -> tasks.list(request.path(STACK))),
        ApiRoute.of(
            ApiEndpoints.LIST_NODE_TASKS, request -> tasks.list(request.path(ApiParameters.NODE))),
        ApiRoute.of(ApiEndpoints.LIST_IMAGES, _ -> images.list()),
        ApiRoute.of(ApiEndpoints.PUSH_IMAGE, (request, image) -> images.push(request, image)),
        ApiRoute.of(ApiEndpoints.PUSH_IMAGE_CHUNK, (_, chunk) -> images.push(chunk)),
        ApiRoute.of(ApiEndpoints.PRUNE_IMAGES, images::prune),
        ApiRoute.of(
            ApiEndpoints.UPDATE_STACK_IMAGES,
            request -> new ImageUpdater(context, request.path(STACK)).updateNow(request)),
        ApiRoute.of(ApiEndpoints.LIST_REGISTRIES, _ -> logins.list()),
        ApiRoute.of(
            ApiEndpoints.REGISTRY_LOGIN,
            (request, login) -> logins.login(registry(request), login, request)),
        ApiRoute.of(
            ApiEndpoints.REGISTRY_LOGOUT,
            request -> {
              logins.logout(registry(request), request);
              return NoBody.INSTANCE;
            }),
        ApiRoute.of(ApiEndpoints.LIST_JOBS, request -> jobs.list(request.path(STACK))),
        ApiRoute.of(
            ApiEndpoints.RUN_JOB,
            (request, body) -> jobs.start(request, request.path(STACK), body.service())));
  }

  private static RegistryHost registry(ApiRequest request) {
    return RegistryHost.parse(request.path(ApiParameters.REGISTRY).value());
  }

  static List<ApiRoute> exec(ExecRelay relay) {
    return List.of(
        ApiRoute.streaming(
            ApiEndpoints.EXEC,
            (request, body) ->
                ServerResponse.stream(
                    "text/event-stream",
                    ExecEvent.MAX_STALL,
                    relay.prepare(request, request.path(STACK), body))),
        ApiRoute.of(
            ApiEndpoints.SEND_EXEC_INPUT,
            (request, body) ->
                relay.send(request.caller(), request.path(ApiParameters.EXEC_SESSION), body)));
  }
}
