package org.personalcontainers.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

class ManagerUnitTest {
  private static final List<String> DEFERRED_RELOAD = List.of("deferred daemon-reload");
  private static final ServerRequest START =
      new ServerRequest(
          "POST",
          "/v1/manager",
          new TreeMap<>(),
          new byte[0],
          new RemotePeer.LocalUser("root", "root"));

  @TempDir private Path directory;
  private final List<List<String>> commands = new ArrayList<>();

  private ManagerUnit unit() {
    return new ManagerUnit(
        (_, argv, _) -> {
          commands.add(argv);
          return new CommandRunner.Exited(0, "", "");
        },
        directory.resolve("enabled-link"),
        () -> commands.add(DEFERRED_RELOAD));
  }

  /** An abandoned bootstrap must not leave a manager enabled. */
  @Test
  void startRequestDoesNotEnableUnit() throws IOException {
    assertEquals(NoBody.INSTANCE, unit().start());
    List<String> start = List.of("systemctl", "start", "personal-containers-manager.service");
    assertEquals(List.of(start), commands);
  }

  /**
   * A reload costs half a second of CPU time and systemd already knows the unit, so the reload is
   * deferred.
   */
  @Test
  void enablesUnitWithoutDaemonReload() {
    assertEquals(Optional.empty(), unit().enableAndStart());
    assertEquals(2, commands.size());
    assertTrue(commands.getFirst().containsAll(List.of("enable", "--now", "--no-reload")));
    assertEquals(DEFERRED_RELOAD, commands.getLast());
  }

  /**
   * The manager may already be running after a bootstrap attempt, but the leader relies on it
   * starting at boot.
   */
  @Test
  void membershipCommandEnablesUnitOnce() throws Exception {
    Path socket = directory.resolve("manager.sock");
    try (BoundedHttpServer _ =
        BoundedHttpServer.unix(
            socket,
            PosixFilePermissions.fromString("rw-------"),
            ServerLimits.forDaemon(),
            _ -> ServerResponse.text(200, "ok"))) {
      AgentRoute membership = new ManagerMembershipProxy(unit(), socket).route();
      assertEquals(200, membership.handle(START).status());
      assertTrue(commands.getFirst().contains("enable"), commands.toString());
      commands.clear();
      Files.createFile(directory.resolve("enabled-link"));
      assertEquals(200, membership.handle(START).status());
      assertEquals(List.of(), commands);
    }
  }

  /** Referring to the journal would not help, because the unit does not exist. */
  @Test
  void reportsMissingPackageAndStopSucceeds() throws Exception {
    ManagerUnit unit =
        new ManagerUnit(
            (_, argv, _) ->
                argv.contains("show")
                    ? new CommandRunner.Exited(0, "LoadState=not-found\n", "")
                    : new CommandRunner.Exited(1, "", "Unit file does not exist."),
            directory.resolve("enabled-link"),
            () -> {});

    ServerResponse response =
        AgentRoute.of(AgentEndpoints.START_MANAGER, _ -> unit.start()).handle(START);

    assertEquals(503, response.status());
    assertEquals(
        "personal-containers-manager is not installed",
        JsonCodec.of(ApiError.class).read(response.body()).message());
    assertEquals(NoBody.INSTANCE, unit.stop());
  }
}
