package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.STACK;

import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.manager.workload.deploy.ComposeImport;
import org.personalcontainers.manager.workload.files.StackFileRelay;
import org.personalcontainers.manager.workload.files.VolumePreparation;

/** Endpoints for the files in the mounts of a stack. */
record StackFileEndpoints(StackFileRelay relay, VolumePreparation volumes) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(
            StackFileApi.PREPARE_MOUNT,
            (request, space) ->
                volumes.prepare(request, request.path(STACK), path(request), space)),
        ApiRoute.of(
            StackFileApi.LIST_STACK_FILES,
            request -> relay.list(request.path(STACK), path(request))),
        new ApiRoute(
            StackFileApi.DOWNLOAD_STACK_FILE,
            request ->
                relay.download(
                    request, request.path(STACK), path(request), request::isStillAuthorized)),
        ApiRoute.of(
            StackFileApi.DELETE_STACK_FILE,
            request -> relay.delete(request, request.path(STACK), path(request))),
        ApiRoute.of(
            WorkloadApi.BEGIN_FILE_UPLOAD,
            (request, upload) -> relay.begin(request.path(STACK), path(request), upload)),
        ApiRoute.of(
            StackFileApi.BEGIN_IMPORT_UPLOAD,
            (request, copy) ->
                relay.beginImport(
                    request.path(STACK), path(request), ComposeImport.required(request), copy)),
        ApiRoute.of(
            StackFileApi.READ_IMPORT_UPLOAD,
            request -> relay.read(request.path(STACK), upload(request))),
        ApiRoute.ofBytes(
            StackFileApi.WRITE_FILE_UPLOAD,
            (request, chunk) ->
                relay.write(request.path(STACK), upload(request), offset(request), chunk)),
        ApiRoute.of(
            StackFileApi.FINISH_FILE_UPLOAD,
            request ->
                relay.finish(
                    request,
                    request.path(STACK),
                    path(request),
                    upload(request),
                    offset(request))));
  }

  private static String path(ApiRequest request) {
    return request.query(ApiParameters.FILE_PATH).orElse("");
  }

  private static long offset(ApiRequest request) {
    return request.query(ApiParameters.OFFSET).orElse(0L);
  }

  private static FileTransfers.Upload upload(ApiRequest request) {
    return new FileTransfers.Upload(
        request.path(ApiParameters.NODE), request.path(ApiParameters.UPLOAD));
  }
}
