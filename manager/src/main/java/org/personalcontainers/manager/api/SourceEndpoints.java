package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.SOURCE;
import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.workload.SourceApi;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.manager.workload.source.SourceService;

/** Endpoints for Git sources. */
record SourceEndpoints(SourceService sources) {
  /** The next commit would undo these. Stopping, restarting and restoring stay possible. */
  private static final List<ApiEndpoint<?, ?>> EDITS =
      List.of(
          WorkloadApi.DEPLOY_STACK,
          WorkloadApi.DEPLOY_COMPOSE,
          WorkloadApi.DEPLOY_FROM_CATALOGUE,
          WorkloadApi.CREATE_APP,
          WorkloadApi.DEPLOY_APP,
          WorkloadApi.UPDATE_APP,
          StackFileApi.BEGIN_IMPORT,
          WorkloadApi.UPLOAD_BIND_SOURCE,
          WorkloadApi.UPDATE_STACK_IMAGES,
          WorkloadApi.SCALE_STACK,
          WorkloadApi.ROLLBACK_STACK,
          WorkloadApi.REMOVE_STACK);

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(SourceApi.LIST_SOURCES, _ -> sources.list()),
        ApiRoute.of(
            SourceApi.SET_SOURCE,
            (request, body) -> sources.set(request, request.path(SOURCE), body)),
        ApiRoute.of(
            SourceApi.SYNC_SOURCE,
            (request, body) -> sources.sync(request, request.path(SOURCE), body.force())),
        ApiRoute.of(
            SourceApi.ATTACH_STACK,
            request -> sources.attach(request, request.path(SOURCE), request.path(STACK))),
        ApiRoute.of(
            SourceApi.DETACH_STACK,
            request -> sources.detach(request, request.path(SOURCE), request.path(STACK))),
        ApiRoute.of(
            SourceApi.REMOVE_SOURCE, request -> sources.remove(request, request.path(SOURCE))));
  }

  /**
   * Refuses edits of a stack that a source deploys. A file can still be checked before it is
   * pushed.
   */
  ApiRoute guard(ApiRoute route) {
    return !EDITS.contains(route.endpoint())
        ? route
        : new ApiRoute(
            route.endpoint(),
            request -> {
              if (!route.endpoint().equals(WorkloadApi.DEPLOY_STACK) || !request.isDryRun()) {
                sources.requireDetached(request.path(STACK));
              }
              return route.handler().handle(request);
            });
  }
}
