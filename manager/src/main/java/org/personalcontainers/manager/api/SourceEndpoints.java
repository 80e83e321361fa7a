package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.SOURCE;
import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.manager.workload.source.SourceService;

/** Endpoints for Git sources. */
record SourceEndpoints(SourceService sources) {
  /** The next commit would undo these. Stopping, restarting and restoring stay possible. */
  private static final List<ApiEndpoint<?, ?>> EDITS =
      List.of(
          ApiEndpoints.DEPLOY_STACK,
          ApiEndpoints.DEPLOY_COMPOSE,
          ApiEndpoints.DEPLOY_FROM_CATALOGUE,
          ApiEndpoints.CREATE_APP,
          ApiEndpoints.DEPLOY_APP,
          ApiEndpoints.UPDATE_APP,
          ApiEndpoints.BEGIN_IMPORT,
          ApiEndpoints.UPLOAD_BIND_SOURCE,
          ApiEndpoints.UPDATE_STACK_IMAGES,
          ApiEndpoints.SCALE_STACK,
          ApiEndpoints.ROLLBACK_STACK,
          ApiEndpoints.REMOVE_STACK);

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ApiEndpoints.LIST_SOURCES, _ -> sources.list()),
        ApiRoute.of(
            ApiEndpoints.SET_SOURCE,
            (request, body) -> sources.set(request, request.path(SOURCE), body)),
        ApiRoute.of(
            ApiEndpoints.SYNC_SOURCE,
            (request, body) -> sources.sync(request, request.path(SOURCE), body.force())),
        ApiRoute.of(
            ApiEndpoints.ATTACH_STACK,
            request -> sources.attach(request, request.path(SOURCE), request.path(STACK))),
        ApiRoute.of(
            ApiEndpoints.DETACH_STACK,
            request -> sources.detach(request, request.path(SOURCE), request.path(STACK))),
        ApiRoute.of(
            ApiEndpoints.REMOVE_SOURCE, request -> sources.remove(request, request.path(SOURCE))));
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
              if (!route.endpoint().equals(ApiEndpoints.DEPLOY_STACK) || !request.isDryRun()) {
                sources.requireDetached(request.path(STACK));
              }
              return route.handler().handle(request);
            });
  }
}
