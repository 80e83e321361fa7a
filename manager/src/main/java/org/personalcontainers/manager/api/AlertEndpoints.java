package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.monitoring.AlertList;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.manager.monitoring.alerts.AlertService;

/** Endpoints for alerts. */
record AlertEndpoints(AlertService alerts) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(MonitoringApi.LIST_ALERTS, _ -> alerts.list()),
        ApiRoute.of(MonitoringApi.TEST_ALERTS, alerts::test),
        ApiRoute.of(MonitoringApi.MUTE_ALERT, this::mute),
        ApiRoute.of(MonitoringApi.UNMUTE_ALERT, this::unmute));
  }

  private AlertList.Mute mute(ApiRequest request, AlertList.MuteRequest body) {
    return alerts.mute(request.path(ApiParameters.FINDING_CODE), body, request);
  }

  private NoBody unmute(ApiRequest request) {
    alerts.unmute(request.path(ApiParameters.FINDING_CODE), request);
    return NoBody.INSTANCE;
  }
}
