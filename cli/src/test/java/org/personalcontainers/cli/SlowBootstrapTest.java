package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests a manager that bootstraps on a slow disk and restarts before it responds. */
final class SlowBootstrapTest {
  private static final ClusterName HOME = new ClusterName("home");

  @TempDir Path directory;
  private final ApiFixture cluster = ApiFixture.of("three-fresh-nodes");
  private final List<String> attempts = new CopyOnWriteArrayList<>();
  private volatile boolean restarting;
  private volatile Optional<ClusterInfo> otherCluster = Optional.empty();

  @Test
  void retriesAfterManagerHasLoadedState() throws IOException {
    try (CliFixture _ = CliFixture.of(this::agent, "agent.sock", directory);
        CliFixture manager = CliFixture.of(this::manager, "manager.sock", directory)) {
      CliResult result = manager.run("cluster", "bootstrap", "--yes", "--no-wait");
      assertEquals(ExitCode.SUCCESS, result.code(), result.err());
      assertTrue(result.out().contains("Cluster home created: c1\n"), result.out());
      assertTrue(result.err().contains("the disk is slow"), result.err());
      assertEquals(List.of("unknown outcome", "created"), attempts);
    }
  }

  @Test
  void reportsClusterCreatedByAnotherOperator() throws IOException {
    otherCluster = Optional.of(new ClusterInfo(HOME, new ClusterId("c2"), 1, 1, Optional.empty()));
    try (CliFixture _ = CliFixture.of(this::agent, "agent.sock", directory);
        CliFixture manager = CliFixture.of(this::manager, "manager.sock", directory)) {
      CliResult result = manager.run("cluster", "bootstrap", "--yes", "--no-wait");
      assertEquals(ExitCode.SUCCESS, result.code(), result.err());
      assertTrue(result.err().endsWith("Cluster home already exists: c2\n"), result.err());
      assertFalse(result.out().contains(" created: "), result.out());
    }
  }

  /** An earlier attempt was committed late and created the cluster. */
  @Test
  void rejectsFileWhenEarlierAttemptWon() throws IOException {
    Path file = directory.resolve("cluster.yml");
    Files.writeString(file, yaml());
    try (CliFixture _ = CliFixture.of(this::agent, "agent.sock", directory);
        CliFixture manager = CliFixture.of(this::manager, "manager.sock", directory)) {
      CliResult result = manager.run("cluster", "bootstrap", "--file", file.toString(), "--yes");
      assertEquals(ExitCode.FAILURE, result.code(), result.err());
      assertTrue(result.err().contains("already exists; nothing was changed"), result.err());
    }
  }

  private ServerResponse agent(ServerRequest request) {
    IpAddress address = new IpAddress("192.0.2.11");
    BootstrapMessages.Candidates candidates =
        new BootstrapMessages.Candidates(
            Optional.of(HOME),
            new NodeName("pi1"),
            address,
            Optional.empty(),
            List.of(),
            Optional.empty());
    return request.method().equals("POST")
        ? ServerResponse.noContent()
        : ServerResponse.json(JsonCodec.of(BootstrapMessages.Candidates.class).write(candidates));
  }

  private ServerResponse manager(ServerRequest request) {
    if (request.path().equals("/v1/cluster")) {
      return clusterInfo();
    }
    if (request.path().equals("/v1/history/1")) {
      RevisionList.Entry first = new RevisionList.Entry(1, Instant.EPOCH, "bootstrap", "bootstrap");
      RevisionList.Revision entry = new RevisionList.Revision(first, "# another\n" + yaml(), "");
      return ServerResponse.json(JsonCodec.of(RevisionList.Revision.class).write(entry));
    }
    if (request.path().equals("/v1/spec")) {
      return ServerResponse.json(
          JsonCodec.of(SpecRevision.class).write(new SpecRevision(1, "# another\n" + yaml())));
    }
    return request.path().equals("/v1/bootstrap/plan") ? dryRun() : bootstrap();
  }

  private ServerResponse clusterInfo() {
    if (restarting) {
      restarting = false;
      return error(503, "the manager is starting");
    }
    return otherCluster
        .filter(_ -> !attempts.isEmpty())
        .map(info -> ServerResponse.json(JsonCodec.of(ClusterInfo.class).write(info)))
        .orElseGet(() -> error(421, "no cluster"));
  }

  private static ServerResponse error(int status, String message) {
    return ServerResponse.json(
        status,
        JsonCodec.of(ApiError.class)
            .write(ApiError.of(ErrorCode.ofStatus(status), message, "try again")));
  }

  private String yaml() {
    return ClusterYaml.print(cluster.cluster().state().orElseThrow().spec());
  }

  private ServerResponse dryRun() {
    BootstrapMessages.Preview preview =
        new BootstrapMessages.Preview(
            yaml(),
            PlanView.preview(cluster.cluster().lastPass().orElseThrow().input()),
            List.of(),
            List.of());
    return ServerResponse.json(JsonCodec.of(BootstrapMessages.Preview.class).write(preview));
  }

  private ServerResponse bootstrap() {
    if (attempts.isEmpty()) {
      attempts.add("unknown outcome");
      restarting = true;
      return error(503, "the disk is slow");
    }
    attempts.add(restarting ? "too early" : "created");
    BootstrapMessages.Result created = new BootstrapMessages.Result(HOME, new ClusterId("c1"), 1);
    return ServerResponse.json(JsonCodec.of(BootstrapMessages.Result.class).write(created));
  }
}
