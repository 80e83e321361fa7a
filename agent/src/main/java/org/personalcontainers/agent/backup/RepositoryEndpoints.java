package org.personalcontainers.agent.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.api.workload.FileListing;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerResponse;

/** Reads the backup repository for a manager. Each restic runs in a scope with a memory limit. */
public final class RepositoryEndpoints {
  /** Shorter than the manager waits. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final List<String> SCOPE =
      List.of(
          "systemd-run",
          "--quiet",
          "--scope",
          "--collect",
          "--property=MemoryMax=40%",
          "choom",
          "-n",
          "500",
          "--");

  /** A node without a cache reads every snapshot and the whole index from the server. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(30);

  private final Semaphore running = new Semaphore(1, true);
  private final SlowReads reads = new SlowReads(TIMEOUT);

  private interface Query<R> {
    R run(Restic restic) throws IOException;
  }

  public AgentRoute[] routes() {
    return new AgentRoute[] {
      AgentRoute.of(AgentEndpoints.CHECK_REPOSITORY, (_, query) -> check(query)),
      AgentRoute.of(
          AgentEndpoints.CREATE_REPOSITORY,
          (_, query) ->
              run(
                  query,
                  restic -> {
                    restic.text(List.of("init"));
                    return NoBody.INSTANCE;
                  })),
      AgentRoute.of(
          AgentEndpoints.CHANGE_REPOSITORY_PASSWORD, (_, change) -> changePassword(change)),
      AgentRoute.of(
          AgentEndpoints.LIST_BACKUPS,
          (_, query) ->
              readSlowly(
                  query,
                  RepositoryListing.class,
                  restic ->
                      ResticSnapshot.list(
                          restic.snapshots(), query.access().requireKey(), Instant.now()))),
      AgentRoute.of(
          AgentEndpoints.LIST_SNAPSHOT_FILES,
          (_, query) -> readSlowly(query, FileListing.class, restic -> list(restic, query))),
      new AgentRoute(
          AgentEndpoints.READ_SNAPSHOT_FILE,
          request -> read(request.body(AgentEndpoints.READ_SNAPSHOT_FILE)))
    };
  }

  /** A snapshot never changes, but the list of them does. */
  private <R> R readSlowly(RepositoryQuery query, Class<R> type, Query<R> action)
      throws IOException, InterruptedException {
    Duration lifetime =
        query.snapshot().isEmpty() ? Duration.ofSeconds(30) : Duration.ofMinutes(10);
    return type.cast(
        reads.await(query, lifetime, () -> run(query, Optional.of(READ_TIMEOUT), action)));
  }

  private NoBody changePassword(RepositoryQuery.PasswordChange change)
      throws IOException, InterruptedException {
    Optional<String> removed =
        change.adds()
            ? Optional.empty()
            : Optional.of(
                run(
                    new RepositoryQuery(change.access().withPassword(change.other())),
                    Restic::keyId));
    return run(
        new RepositoryQuery(change.access()),
        restic -> {
          if (removed.isPresent()) {
            restic.text(List.of("key", "remove", removed.get()));
          } else {
            restic.addPassword(change.other());
          }
          return NoBody.INSTANCE;
        });
  }

  private RepositoryQuery.Found check(RepositoryQuery query)
      throws IOException, InterruptedException {
    RepositoryUrl url = query.access().repository();
    return url.isDirectory() && !hasDirectory(url.value())
        ? new RepositoryQuery.Found(RepositoryQuery.State.NO_DIRECTORY, "")
        : run(query, Restic::check);
  }

  /** Uses a process, because a NAS can hang. On a share, restic creates the directory. */
  private static boolean hasDirectory(String path) {
    String required = ShareName.containing(path).map(share -> share.path().value()).orElse(path);
    return new ProcessCommandRunner(List.of())
        .run(TIMEOUT, List.of("test", "-d", required))
        .succeeded();
  }

  private static FileListing list(Restic restic, RepositoryQuery query) throws IOException {
    List<FileListing.Entry> entries = new ArrayList<>();
    restic.json(
        Path.of("/"),
        List.of("ls", "--no-lock", query.snapshot(), query.path()),
        node -> {
          boolean isSelf = node.path("path").asText().equals(query.path());
          FileListing.Type type =
              switch (node.path("type").asText()) {
                case "file" -> FileListing.Type.FILE;
                case "dir" -> FileListing.Type.DIRECTORY;
                default -> FileListing.Type.OTHER;
              };
          if (node.has("mtime")
              && !(isSelf && type == FileListing.Type.DIRECTORY)
              && entries.size() <= FileListing.MAX_ENTRIES) {
            entries.add(
                new FileListing.Entry(
                    isSelf ? "" : "/" + node.path("name").asText(),
                    type,
                    Optional.of(node.path("size").asLong())
                        .filter(_ -> type == FileListing.Type.FILE),
                    Optional.of(OffsetDateTime.parse(node.path("mtime").asText()).toInstant())));
          }
        });
    return new FileListing(
        entries.stream().limit(FileListing.MAX_ENTRIES).toList(),
        entries.size() > FileListing.MAX_ENTRIES);
  }

  /** If restic fails, the response breaks off, so that no client takes it for the whole file. */
  private static ServerResponse read(RepositoryQuery query) {
    List<String> dump = List.of("dump", "--no-lock", query.snapshot(), query.path());
    return ServerResponse.stream(
        "application/octet-stream",
        Duration.ofMinutes(2),
        out ->
            run(
                query,
                Optional.empty(),
                restic -> {
                  restic.run(Path.of("/"), dump, content -> content.transferTo(out));
                  return NoBody.INSTANCE;
                }));
  }

  private <R> R run(RepositoryQuery query, Query<R> action)
      throws IOException, InterruptedException {
    if (!running.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new IOException("restic is busy with other requests");
    }
    try {
      return run(query, Optional.of(TIMEOUT), action);
    } finally {
      running.release();
    }
  }

  private static <R> R run(RepositoryQuery query, Optional<Duration> timeout, Query<R> action)
      throws IOException {
    Path secrets = Files.createTempDirectory(Path.of("/run/personal-containers"), "restic");
    try {
      return action.run(new Restic(query.access(), secrets, Path.of("/var/tmp"), SCOPE, timeout));
    } finally {
      for (String name : RepositoryAccess.FILES) {
        Files.deleteIfExists(secrets.resolve(name));
      }
      Files.delete(secrets);
    }
  }
}
