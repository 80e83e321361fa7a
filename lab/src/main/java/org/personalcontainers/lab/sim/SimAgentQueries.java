package org.personalcontainers.lab.sim;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.cluster.NodeTasks;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.api.workload.FileListing;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.lab.sim.world.SimRepository;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.transport.http.BoundedHttpClient;

/** Answers the requests that the controllers send to the agents apart from steps. */
record SimAgentQueries(SimRepository repository) implements AgentConnector {
  @Override
  public BoundedHttpClient connect(NodeSpec node) {
    throw new UnsupportedOperationException("the simulator has no connections");
  }

  @Override
  public <R> R send(NodeSpec node, ApiCall<?, R> call, Duration timeout) throws IOException {
    Class<R> type = call.endpoint().responseType();
    return Stream.of(
            new RepositoryQuery.Found(RepositoryQuery.State.READY, "repository"),
            listing(),
            new FileListing(List.of(), false),
            new StackTasks(List.of()),
            new NodeTasks(List.of()),
            new DockerVolumes(List.of()))
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst()
        .orElseThrow(() -> new IOException(call.endpoint().path() + " is not simulated"));
  }

  private RepositoryListing listing() {
    List<BackupList.Item> backups = repository.backups();
    return new RepositoryListing(
        backups,
        backups.stream()
            .map(it ->
                new RepositoryListing.ManifestFile(
                    it.id(),
                    ContentHash.of(repository.manifest(it.id())),
                    List.of(it.id().value())))
            .toList(),
        0);
  }

  @Override
  public byte[] download(NodeSpec node, ApiCall<?, byte[]> call, int maxBytes) {
    return repository.manifest(
        new BackupId(((RepositoryQuery) call.body().orElseThrow()).snapshot()));
  }
}
