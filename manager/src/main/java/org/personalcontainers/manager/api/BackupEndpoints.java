package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.storage.backup.BackupBrowser;
import org.personalcontainers.manager.storage.backup.BackupService;
import org.personalcontainers.manager.storage.backup.BackupSetupService;
import org.personalcontainers.manager.storage.backup.ClusterRestorer;
import org.personalcontainers.transport.http.ServerResponse;

/** Endpoints for backups and restores. */
record BackupEndpoints(ApiContext context) {
  List<ApiRoute> all() {
    BackupService backups = new BackupService(context);
    BackupSetupService setup = new BackupSetupService(context);
    return List.of(
        ApiRoute.of(
            StorageApi.GET_BACKUP_STATUS,
            request -> backups.status(request.isSet(ApiParameters.COVERAGE))),
        ApiRoute.of(StorageApi.SET_UP_BACKUPS, setup::setUp),
        ApiRoute.of(StorageApi.READ_BACKUP_CREDENTIALS, setup::credentials),
        ApiRoute.of(StorageApi.CHANGE_BACKUP_PASSWORD, setup::changePassword),
        ApiRoute.of(
            StorageApi.LIST_BACKUPS,
            request -> backups.list(request.isSet(ApiParameters.ALL_CLUSTERS))),
        ApiRoute.of(
            StorageApi.START_BACKUPS,
            (request, selection) ->
                backups.start(
                    request,
                    selection,
                    stack ->
                        new BackupAction.BackUp(
                            stack, BackupAction.Reason.MANUAL, Optional.empty()))),
        ApiRoute.of(
            StorageApi.START_RESTORE_TESTS,
            (request, selection) ->
                backups.start(request, selection, BackupAction.TestRestore::new)),
        ApiRoute.of(StorageApi.LIST_BACKUP_FILES, request -> browser(request).list(path(request))),
        new ApiRoute(StorageApi.DOWNLOAD_BACKUP_FILE, this::download),
        ApiRoute.of(
            StorageApi.RESTORE_BACKUP,
            (request, options) ->
                backups.restore(request, request.path(ApiParameters.BACKUP), options)),
        ApiRoute.of(StorageApi.RESTORE_CLUSTER, new ClusterRestorer(context)::restore),
        ApiRoute.of(
            StorageApi.RESUME_CLUSTER,
            request -> {
              setup.resume(request);
              return NoBody.INSTANCE;
            }));
  }

  private BackupBrowser browser(ApiRequest request) {
    return new BackupBrowser(context, request.path(ApiParameters.BACKUP));
  }

  private static String path(ApiRequest request) {
    return request.query(ApiParameters.BACKUP_PATH).orElse("");
  }

  private ServerResponse download(ApiRequest request) {
    ServerResponse response = browser(request).download(path(request));
    context.recordEvent(
        request,
        EventType.BACKUP_FILE_READ,
        EventSubject.CLUSTER,
        "downloaded %s from backup %s"
            .formatted(
                InvalidValueException.quoted(path(request)), request.path(ApiParameters.BACKUP)));
    return response;
  }
}
