package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;

/** Endpoints for the tasks of stacks and nodes. */
record TaskEndpoints(StackTaskLookup tasks) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(WorkloadApi.LIST_STACK_TASKS, request -> tasks.list(request.path(STACK))),
        ApiRoute.of(
            ClusterApi.LIST_NODE_TASKS, request -> tasks.list(request.path(ApiParameters.NODE))));
  }
}
