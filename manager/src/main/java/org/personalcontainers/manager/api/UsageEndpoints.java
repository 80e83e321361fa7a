package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.monitoring.ClusterUsage;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.monitoring.RecentUsage;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;

/** Endpoints for the resource usage of nodes and services. */
record UsageEndpoints(ApiContext context, UsageMonitor usage) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(MonitoringApi.GET_USAGE, this::currentUsage),
        ApiRoute.of(MonitoringApi.GET_RECENT_USAGE, this::lastHour),
        ApiRoute.of(MonitoringApi.GET_NODE_USAGE, this::nodeHistory),
        ApiRoute.of(MonitoringApi.GET_SERVICE_USAGE, this::serviceHistory));
  }

  private ClusterUsage currentUsage(ApiRequest apiRequest) throws InterruptedException {
    context.state(); // Fails if there is no cluster.
    return usage.current();
  }

  private RecentUsage lastHour(ApiRequest apiRequest) throws InterruptedException {
    usage.ensureHistory();
    return usage.lastHour(context.state().spec().nodes().keySet());
  }

  private ClusterUsage.History nodeHistory(ApiRequest apiRequest) throws InterruptedException {
    NodeName node = apiRequest.path(ApiParameters.NODE);
    if (!context.state().spec().nodes().containsKey(node)) {
      throw ApiException.notFound("no such node: \"" + node + "\"", ApiParameters.NODE.remedy());
    }
    usage.ensureHistory();
    return usage.history(node);
  }

  private ClusterUsage.History serviceHistory(ApiRequest apiRequest) {
    return usage.history(apiRequest.path(ApiParameters.SWARM_SERVICE));
  }
}
