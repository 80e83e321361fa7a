package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.schedule.JobController;

/** Endpoints for scheduled jobs. */
record JobEndpoints(ApiContext context) {
  List<ApiRoute> all() {
    JobController jobs = new JobController(context);
    return List.of(
        ApiRoute.of(WorkloadApi.LIST_JOBS, request -> jobs.list(request.path(STACK))),
        ApiRoute.of(
            WorkloadApi.RUN_JOB,
            (request, body) -> jobs.start(request, request.path(STACK), body.service())));
  }
}
