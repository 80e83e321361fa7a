package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterUsage;
import org.personalcontainers.core.api.RecentUsage;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;

/** Endpoints for the resource usage of nodes and services. */
record UsageEndpoints(ApiContext context, UsageMonitor monitor) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ApiEndpoints.GET_USAGE, this::current),
        ApiRoute.of(ApiEndpoints.GET_RECENT_USAGE, this::lastHour),
        ApiRoute.of(ApiEndpoints.GET_NODE_USAGE, this::nodeHistory),
        ApiRoute.of(ApiEndpoints.GET_SERVICE_USAGE, this::serviceHistory));
  }

  private ClusterUsage current(ApiRequest apiRequest) throws InterruptedException {
    context.state(); // Fails if there is no cluster.
    return monitor.current();
  }

  private RecentUsage lastHour(ApiRequest apiRequest) throws InterruptedException {
    monitor.ensureHistory();
    return monitor.lastHour(context.state().spec().nodes().keySet());
  }

  private ClusterUsage.History nodeHistory(ApiRequest apiRequest) throws InterruptedException {
    NodeName node = apiRequest.path(ApiParameters.NODE);
    if (!context.state().spec().nodes().containsKey(node)) {
      throw ApiException.notFound("no such node: \"" + node + "\"", ApiParameters.NODE.remedy());
    }
    monitor.ensureHistory();
    return monitor.history(node);
  }

  private ClusterUsage.History serviceHistory(ApiRequest apiRequest) {
    return monitor.history(apiRequest.path(ApiParameters.SWARM_SERVICE));
  }
}
