package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.manager.monitoring.doctor.ClusterDoctor;
import org.personalcontainers.transport.http.ServerRequest;

/**
 * Endpoints for diagnostics and support bundles.
 *
 * @param api the other endpoints, whose responses are part of a bundle
 */
record DoctorEndpoints(ClusterDoctor doctor, ApiRouter api) {
  /** Only responses that a viewer can read. */
  private static final Map<String, ApiCall<?, ?>> FILES =
      Map.of(
          "status.json", MonitoringApi.GET_STATUS.call(),
          "volumes.json", StorageApi.LIST_VOLUMES.call(),
          "stacks.json", WorkloadApi.LIST_STACKS.call(),
          "certificates.json", WorkloadApi.LIST_CERTIFICATES.call(),
          "events.json", MonitoringApi.LIST_EVENTS.with(ApiParameters.EVENT_LIMIT, 500L));

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(MonitoringApi.RUN_DIAGNOSTICS, _ -> doctor.run()),
        ApiRoute.of(MonitoringApi.GET_SUPPORT_FILES, this::supportFiles),
        ApiRoute.of(
            MonitoringApi.GET_NODE_SUPPORT_FILES,
            request -> doctor.supportFiles(request.path(ApiParameters.NODE))));
  }

  /** If a request fails, for example without a leader, its file contains the error. */
  private SupportFiles supportFiles(ApiRequest apiRequest) throws InterruptedException {
    Map<String, String> files = new TreeMap<>();
    for (Map.Entry<String, ApiCall<?, ?>> file : FILES.entrySet()) {
      ApiCall<?, ?> call = file.getValue();
      ServerRequest request =
          new ServerRequest(
              "GET", call.path(), call.query(), new byte[0], apiRequest.request().peer());
      files.put(
          file.getKey(),
          JsonText.pretty(JsonText.parse(api.handle(request, apiRequest.caller()).body())));
    }
    return doctor.supportFiles(files);
  }
}
