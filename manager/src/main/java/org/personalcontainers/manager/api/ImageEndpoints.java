package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.registry.ImageUpdater;
import org.personalcontainers.manager.workload.registry.PushedImages;

/** Endpoints for pushed images and image updates. */
record ImageEndpoints(ApiContext context) {
  List<ApiRoute> all() {
    PushedImages images = new PushedImages(context);
    return List.of(
        ApiRoute.of(WorkloadApi.LIST_IMAGES, _ -> images.list()),
        ApiRoute.of(WorkloadApi.PUSH_IMAGE, (request, image) -> images.push(request, image)),
        ApiRoute.of(WorkloadApi.PUSH_IMAGE_CHUNK, (_, chunk) -> images.push(chunk)),
        ApiRoute.of(WorkloadApi.PRUNE_IMAGES, images::prune),
        ApiRoute.of(
            WorkloadApi.UPDATE_STACK_IMAGES,
            request -> new ImageUpdater(context, request.path(STACK)).updateNow(request)));
  }
}
