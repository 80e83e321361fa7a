package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceService;

/** Endpoints for reboots, upgrades and rebalancing. */
record MaintenanceEndpoints(MaintenanceService service) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ApiEndpoints.GET_MAINTENANCE, _ -> service.status()),
        ApiRoute.of(
            ApiEndpoints.START_MAINTENANCE, (request, body) -> service.start(request, body)),
        ApiRoute.of(ApiEndpoints.REBALANCE, request -> service.rebalance(request)),
        ApiRoute.of(
            ApiEndpoints.SET_MAINTENANCE, (request, body) -> service.configure(request, body)));
  }
}
