package org.personalcontainers.manager.api;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceService;
import org.personalcontainers.manager.cluster.maintenance.ShutdownHandler;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.operation.VolumeDeletionService;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.monitoring.doctor.SelfTestHandler;
import org.personalcontainers.manager.storage.data.DataDeletionService;
import org.personalcontainers.manager.storage.data.VolumeMoveService;
import org.personalcontainers.manager.storage.heal.SplitBrainService;
import org.personalcontainers.manager.storage.heal.VerificationService;
import org.personalcontainers.manager.storage.heal.VolumeHealService;

/** Endpoints for long-running operations. */
record OperationEndpoints(ApiContext context) {
  List<ApiRoute> all() {
    OperationService operations = new OperationService(context);
    return List.of(
        ApiRoute.of(ControlApi.LIST_OPERATIONS, _ -> operations.list()),
        ApiRoute.of(
            StorageApi.DELETE_VOLUME,
            request ->
                new VolumeDeletionService(context)
                    .delete(request, request.path(ApiParameters.VOLUME))),
        ApiRoute.of(
            StorageApi.MOVE_NAMED_VOLUME,
            (request, body) -> new VolumeMoveService(context).move(request, name(request), body)),
        ApiRoute.of(
            StorageApi.DELETE_NAMED_VOLUME,
            request -> new DataDeletionService(context).delete(request, name(request))),
        ApiRoute.of(
            StorageApi.DELETE_STACK_VOLUMES,
            request ->
                new DataDeletionService(context)
                    .deleteAll(request, request.path(ApiParameters.STACK))),
        ApiRoute.of(ControlApi.GET_OPERATION, this::get),
        ApiRoute.of(
            ControlApi.CANCEL_OPERATION,
            request -> operations.cancel(request, request.path(ApiParameters.OPERATION))),
        ApiRoute.of(
            ControlApi.RETRY_OPERATION,
            request -> operations.retry(request, request.path(ApiParameters.OPERATION))));
  }

  private static String name(ApiRequest request) {
    return request
        .query(ApiParameters.VOLUME_OR_PATH)
        .orElseThrow(
            () -> ApiException.badRequest("the parameter \"name\" is missing", "name a volume"));
  }

  private OperationList.Item get(ApiRequest request) throws InterruptedException {
    String knownHash = request.query(ApiParameters.HASH).orElse("");
    long end = System.nanoTime() + StatusEndpoints.waitTimeout(request).toNanos();
    while (true) {
      long changes = context.cluster().changes();
      OperationList.Item item =
          new OperationService(context).get(request.path(ApiParameters.OPERATION));
      long left = end - System.nanoTime();
      if (!item.hash().equals(knownHash) || left <= 0) {
        return item;
      }
      context.cluster().awaitChange(changes, Duration.ofNanos(left));
    }
  }

  static List<ApiRoute> maintenance(MaintenanceService service) {
    SelfTestHandler selfTest = new SelfTestHandler(service.context());
    return List.of(
        ApiRoute.of(ClusterApi.GET_MAINTENANCE, _ -> service.status()),
        ApiRoute.of(ClusterApi.START_MAINTENANCE, service::start),
        ApiRoute.of(ClusterApi.REBALANCE, service::rebalance),
        ApiRoute.of(ClusterApi.START_SELF_TEST, selfTest::start),
        ApiRoute.of(ClusterApi.GET_SELF_TEST, _ -> selfTest.report()),
        ApiRoute.of(ClusterApi.SHUT_DOWN, new ShutdownHandler(service.context())::start),
        ApiRoute.of(ClusterApi.SET_MAINTENANCE, service::configure));
  }

  static List<ApiRoute> healing(ApiContext context) {
    SplitBrainService splitBrain = new SplitBrainService(context);
    return List.of(
        ApiRoute.of(
            StorageApi.HEAL_VOLUME,
            request ->
                new VolumeHealService(context)
                    .heal(
                        request,
                        request.path(ApiParameters.VOLUME),
                        request.query(ApiParameters.FULL_HEAL).orElse(false))),
        ApiRoute.of(
            StorageApi.VERIFY_BLOCK_VOLUMES,
            request ->
                new VerificationService(context)
                    .verify(request, request.query(ApiParameters.BLOCK_VOLUME))),
        ApiRoute.of(
            StorageApi.RESOLVE_BLOCK_VOLUME,
            (request, body) ->
                new VerificationService(context)
                    .resolve(request, request.path(ApiParameters.BLOCK_VOLUME), body.keep())),
        ApiRoute.of(
            StorageApi.LIST_SPLIT_BRAIN,
            request -> splitBrain.list(request.path(ApiParameters.VOLUME))),
        ApiRoute.of(
            StorageApi.RESOLVE_SPLIT_BRAIN,
            (request, body) ->
                splitBrain.resolve(request, request.path(ApiParameters.VOLUME), body)));
  }
}
