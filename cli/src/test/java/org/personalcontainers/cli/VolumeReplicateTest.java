package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.DirectoryContents;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Runs the command against the real API. One fake agent responds for all nodes. */
final class VolumeReplicateTest {
  private final CliFixture fixture;
  private final CliFixture node;
  private long freeBytes = 10L << 30;

  VolumeReplicateTest(@TempDir Path directory) throws IOException {
    fixture = CliFixture.of("local-driver-after-growth", directory);
    node = CliFixture.of(this::agent, "agent.sock", directory);
    fixture.apiFixture().setAgentSocket(directory.resolve("agent.sock"));
  }

  @AfterEach
  void close() throws IOException {
    node.close();
    fixture.close();
  }

  private ServerResponse agent(ServerRequest request) {
    DirectoryContents contents =
        new DirectoryContents(
            12,
            2L << 30,
            Optional.of(Instant.parse("2026-05-01T10:00:00.5Z")),
            true,
            List.of("blog_web"));
    return ServerResponse.json(
        request.path().equals(AgentEndpoints.GET_DIRECTORY_SPACE.path())
            ? JsonCodec.of(DirectorySpace.class).write(new DirectorySpace(0, freeBytes))
            : JsonCodec.of(DirectoryContents.class).write(contents));
  }

  @Test
  void dryRunAnnouncesRestartsAndKeptDirectories() {
    CliResult result = fixture.run("volume", "replicate", "docker", "--from", "pi2", "--dry-run");

    assertEquals(
        """
        NODE  DIRECTORY                        FILES  SIZE      LAST CHANGE
        pi1   /gluster/volumes/docker/brick.1  12     2.00 GiB  2026-05-01T10:00:00Z
        pi2   /gluster/volumes/docker/brick.1  12     2.00 GiB  2026-05-01T10:00:00Z
        pi3   /gluster/volumes/docker/brick.1  12     2.00 GiB  2026-05-01T10:00:00Z

        Plan:
          Set the volume to replicated in cluster.yml.
          Use the directory on pi2 as the first copy.
          Restart once: blog_web
          Copy the files to pi1, pi3, and compare their checksums.
          Allow the services that are pinned to these files to run on any node.
          Keep the files of pi1 in /gluster/volumes/docker/brick.1. Services will no longer see them.
          Keep the files of pi3 in /gluster/volumes/docker/brick.1. Services will no longer see them.
        """,
        result.out(),
        result.err());
    assertEquals(List.of(), state().ledger().operations().all());
  }

  @Test
  void changesDriverAndStartsOperationTogether() {
    fixture.apiFixture().cluster().stopExecutingSteps();

    CliResult result =
        fixture.run("volume", "replicate", "docker", "--from", "pi2", "--yes", "--no-wait");

    assertTrue(result.out().contains("pcctl operation show 1 --watch"), result::toString);
    assertEquals(StorageSpec.Driver.GLUSTER, state().spec().storage().driver());
    assertEquals(
        Optional.of(new NodeName("pi2")),
        state()
            .ledger()
            .unfinishedReplication(new VolumeName("docker"))
            .map(VolumeTask.ReplicateVolume::source));
  }

  @Test
  void admitOffersReplication() {
    CliResult result = fixture.run("node", "admit", "pi9", "--yes");

    assertTrue(result.err().contains("pcctl volume replicate docker"), result::toString);
  }

  @Test
  void refusesToChooseBetweenNodesWithFiles() {
    assertRefused("--from NODE", "docker");
  }

  @Test
  void refusesUnknownVolumeAndNode() {
    assertRefused("no volume \"other\"", "other");
    assertRefused("no node \"pi7\"", "docker", "--from=pi7");
  }

  @Test
  void refusesWithoutEnoughSpace() {
    freeBytes = 1L << 30;

    assertRefused(
        "not enough space for a copy of volume \"docker\" in /gluster/volumes on pi2",
        "docker",
        "--from=pi1");
  }

  private void assertRefused(String message, String... arguments) {
    ClusterState before = state();

    CliResult result =
        fixture.run(
            Stream.concat(Stream.of("volume", "replicate", "--yes"), Stream.of(arguments))
                .toArray(String[]::new));

    assertTrue(result.err().contains(message), result::toString);
    assertEquals(before.spec(), state().spec());
    assertEquals(List.of(), state().ledger().operations().all());
  }

  private ClusterState state() {
    return fixture.apiFixture().cluster().state().orElseThrow();
  }
}
