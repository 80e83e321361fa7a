package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.storage.heal.SplitBrainService;
import org.personalcontainers.manager.storage.heal.VolumeHealService;

/** Endpoints that heal volumes and resolve split-brain. */
record VolumeHealEndpoints(ApiContext context) {
  List<ApiRoute> all() {
    SplitBrainService splitBrain = new SplitBrainService(context);
    return List.of(
        ApiRoute.of(
            ApiEndpoints.HEAL_VOLUME,
            request ->
                new VolumeHealService(context)
                    .heal(
                        request,
                        request.path(ApiParameters.VOLUME),
                        request.query(ApiParameters.FULL_HEAL).orElse(false))),
        ApiRoute.of(
            ApiEndpoints.LIST_SPLIT_BRAIN,
            request -> splitBrain.list(request.path(ApiParameters.VOLUME))),
        ApiRoute.of(
            ApiEndpoints.RESOLVE_SPLIT_BRAIN,
            (request, body) ->
                splitBrain.resolve(request, request.path(ApiParameters.VOLUME), body)));
  }
}
