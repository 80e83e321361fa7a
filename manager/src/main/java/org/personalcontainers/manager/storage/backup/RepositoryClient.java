package org.personalcontainers.manager.storage.backup;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.AgentErrorException;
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
        .orElseThrow(() ->
            ApiException.conflict(
                "backups are not set up", "to set them up, run: pcctl backup init REPOSITORY"));
  }

  /** Uses a manager node, because the requests have the recovery key. */
  static RepositoryClient of(ApiContext context, RepositoryAccess access) {
    return context.snapshot().input().statuses().keySet().stream()
        .filter(context.cluster().raftMembers()::contains)
        .findFirst()
        .map(node -> new RepositoryClient(context, access, node))
        .orElseThrow(() -> ApiException.unavailable("no manager node is reachable", "try again"));
  }

  RepositoryQuery.Found check() {
    return send(
        AgentEndpoints.CHECK_REPOSITORY, new RepositoryQuery(access.withKey(Optional.empty())));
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

  RepositoryListing list() {
    return send(AgentEndpoints.LIST_BACKUPS, new RepositoryQuery(access));
  }

  /** Returns the backups that the recovery key has signed, newest first. */
  List<BackupList.Item> backups() {
    return list().backups();
  }

  BackupList.Item find(BackupId id) {
    return backups().stream()
        .filter(backup -> backup.id().equals(id))
        .findFirst()
        .orElseThrow(() -> notFound(id));
  }

  private static ApiException notFound(BackupId id) {
    return ApiException.notFound(
        "the repository has no complete backup " + id, ApiParameters.BACKUP.remedy());
  }

  /** Returns the manifest that has the signed hash. */
  BackupManifest manifest(BackupId id) {
    RepositoryListing.ManifestFile file =
        list().manifests().stream()
            .filter(it -> it.id().equals(id))
            .findFirst()
            .orElseThrow(() -> notFound(id));
    String problem = "it was changed";
    for (String snapshot : file.snapshots()) {
      try {
        byte[] content = download(new RepositoryQuery(access, snapshot, BackupManifest.FILE));
        if (ContentHash.of(content).equals(file.hash())) {
          return JsonCodec.stored(BackupManifest.class).read(access.requireKey().decrypt(content));
        }
      } catch (IOException | DecodeException e) {
        problem = String.valueOf(e.getMessage());
      }
    }
    throw ApiException.unprocessable(
        "cannot read the manifest of backup " + id + ": " + problem,
        "check the repository with: restic check --read-data");
  }

  /** Listing the file first loads the index, which can take longer than a download may. */
  private byte[] download(RepositoryQuery query) throws IOException {
    request(AgentEndpoints.LIST_SNAPSHOT_FILES, query);
    return context
        .agents()
        .download(nodeSpec(), AgentEndpoints.READ_SNAPSHOT_FILE.call(query), MAX_MANIFEST_BYTES);
  }

  private <Q, R> R request(ApiEndpoint<Q, R> endpoint, Q body) throws IOException {
    try {
      return context.agents().send(nodeSpec(), endpoint.call(body));
    } catch (AgentErrorException e) {
      if (e.error().code() == ErrorCode.IN_PROGRESS) {
        throw new ApiException(
            ErrorCode.IN_PROGRESS, node + " is still reading the repository", "try again");
      }
      throw e;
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

  <Q, R> R send(ApiEndpoint<Q, R> endpoint, Q body) {
    try {
      return request(endpoint, body);
    } catch (IOException e) {
      throw ApiException.unprocessable(
          "%s cannot use repository %s: %s".formatted(node, access.repository(), e.getMessage()),
          "check the location, the credentials and the free space of the repository");
    }
  }
}
