package org.personalcontainers.manager.storage.backup;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BackupList;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.StreamedResponse;

/** Reads the backup repository through the agent of a node. */
record RepositoryClient(ApiContext context, RepositoryAccess access, NodeName node) {
  private static final int MAX_MANIFEST_BYTES = 16 << 20;
  static final String WRONG_PASSWORD = "the repository exists, and has another password";

  /** Throws unless backups are set up. */
  static RepositoryAccess access(ApiContext context) {
    return BackupRecords.of(context)
        .access(context.state().spec())
        .orElseThrow(
            () ->
                ApiException.conflict(
                    "backups are not set up", "to set them up, run: pcctl backup init REPOSITORY"));
  }

  static RepositoryClient of(ApiContext context, RepositoryAccess access) {
    return context.snapshot().input().statuses().keySet().stream()
        .findFirst()
        .map(node -> new RepositoryClient(context, access, node))
        .orElseThrow(() -> ApiException.unavailable("no node is reachable", "try again"));
  }

  RepositoryQuery.Found check() {
    return send(AgentEndpoints.CHECK_REPOSITORY, new RepositoryQuery(access));
  }

  void requireReady() {
    switch (check().state()) {
      case READY -> {}
      case WRONG_PASSWORD ->
          throw ApiException.unprocessable(
              WRONG_PASSWORD, "use the password from its recovery sheet");
      case NO_REPOSITORY, NO_DIRECTORY ->
          throw ApiException.unprocessable(
              node + " finds no repository at " + access.repository(),
              "check the location, and that its disk is mounted");
    }
  }

  /** Returns the backups of all clusters, newest first. */
  List<BackupList.Item> backups() {
    return send(AgentEndpoints.LIST_BACKUPS, new RepositoryQuery(access)).backups();
  }

  BackupList.Item find(BackupId id) {
    return backups().stream()
        .filter(backup -> backup.id().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                ApiException.notFound(
                    "the repository has no complete backup " + id, ApiParameters.BACKUP.remedy()));
  }

  BackupManifest manifest(BackupId id) {
    var call =
        AgentEndpoints.READ_SNAPSHOT_FILE.call(
            new RepositoryQuery(access, id.value(), BackupManifest.FILE));
    try {
      return JsonCodec.stored(BackupManifest.class)
          .read(context.agents().download(nodeSpec(), call, MAX_MANIFEST_BYTES));
    } catch (IOException | DecodeException e) {
      // The response breaks off without a reason, but these requests find the usual ones.
      find(id);
      throw ApiException.unprocessable(
          "cannot read the manifest of backup " + id + ": " + e.getMessage(),
          "check the repository with: restic check --read-data");
    }
  }

  private NodeSpec nodeSpec() {
    return Objects.requireNonNull(context.state().spec().nodes().get(node));
  }

  BoundedHttpClient connect() {
    return context.agents().connect(nodeSpec());
  }

  StreamedResponse open(BoundedHttpClient agent, String snapshot, String path) throws IOException {
    return agent.stream(
        AgentEndpoints.READ_SNAPSHOT_FILE.call(new RepositoryQuery(access, snapshot, path)),
        AgentConnector.TIMEOUT);
  }

  <R> R send(ApiEndpoint<RepositoryQuery, R> endpoint, RepositoryQuery query) {
    try {
      return context.agents().send(nodeSpec(), endpoint.call(query));
    } catch (IOException e) {
      throw ApiException.unprocessable(
          "%s cannot use repository %s: %s".formatted(node, access.repository(), e.getMessage()),
          "check the location, the credentials and the free space of the repository");
    }
  }
}
