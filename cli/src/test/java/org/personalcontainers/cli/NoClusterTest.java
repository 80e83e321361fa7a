package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.transport.http.RequestHandler;

/** Tests a manager that was started for a bootstrap that has not been confirmed. */
final class NoClusterTest {
  @TempDir Path directory;
  private final ManagerApi api = new ApiFixture(FakeClusterAccess.none()).api();

  /** The exit code is the same as on a node without a manager. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster status",
        "cluster show",
        "cluster rollback",
        "node show pi1",
        "node drain pi1"
      })
  void reportsMissingClusterAsUnreachable(String command) throws IOException {
    try (CliFixture fixture = CliFixture.of(api, "manager.sock", directory)) {
      CliResult result = fixture.run(command.split(" ", -1));
      assertEquals(ExitCode.UNREACHABLE, result.code(), result.err());
      assertTrue(result.err().contains("run: pcctl cluster bootstrap"), result.err());
    }
  }

  @Test
  void createsFirstKey() throws IOException {
    try (CliFixture fixture = CliFixture.of(api, "manager.sock", directory)) {
      CliResult result = fixture.run("cluster", "key");
      assertEquals(ExitCode.SUCCESS, result.code(), result.err());
      assertTrue(result.out().startsWith("key    pc-"), result.out());
    }
  }

  /**
   * A user who interrupted the bootstrap resumes watching this way. A user who is too early soon
   * sees the command to run.
   */
  @Test
  void watchWaitsForBootstrap() throws IOException {
    ManagerApi bootstrapped = ApiFixture.of("nothing-to-do").api();
    AtomicInteger requests = new AtomicInteger();
    RequestHandler bootstrapping =
        request -> (requests.getAndIncrement() < 4 ? api : bootstrapped).handle(request);
    try (CliFixture fixture = CliFixture.of(bootstrapping, "manager.sock", directory)) {
      CliResult watched = fixture.run("cluster", "status", "--watch");
      assertEquals(ExitCode.SUCCESS, watched.code(), watched.err());
      assertTrue(
          watched
              .out()
              .contains(
                  "\n"
                      + "to create a cluster, or to see which cluster this node belongs to, run:"
                      + " pcctl cluster bootstrap"),
          watched.out());
      assertTrue(watched.out().endsWith("home: converged\n"), watched.out());
    }
  }
}
