package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.transport.http.BoundedHttpServer;

/** Tests contexts that are incomplete, not current or not saved yet. */
final class IncompleteContextTest {
  /** The maximum path length on Linux, in bytes. */
  private static final int MAX_PATH = 4095;

  @TempDir private Path directory = Path.of("");

  private CliResult run(Path config, String input, String... args) {
    Map<String, String> variables =
        Map.of("XDG_CONFIG_HOME", config.toString(), "PCCTL_RUN", directory.toString());
    return CliResult.runIn(
        new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.PIPE), input, args);
  }

  private static Path context(Path config, String name) {
    return config.resolve("pcctl/contexts").resolve(name);
  }

  private static String code(CliFixture node) {
    node.run("user", "add", "anna", "--role", "admin");
    String json = node.run("user", "enroll", "anna", "--output", "json").out();
    return ContextTest.codeIn(json) + "\n";
  }

  @Test
  void dryRunSavesNothingAndKeepsCodeValid() throws IOException {
    ApiFixture cluster = ApiFixture.of("nothing-to-do");
    ManagerApi api = cluster.api();
    try (CliFixture node = CliFixture.of(api, "manager.sock", directory.resolve("node"));
        BoundedHttpServer https = ContextTest.serve(cluster.identity(), api)) {
      String code = code(node);
      String url = ContextTest.url(https);
      CliResult preview = run(directory, code, "context", "add", "home", url, "--dry-run");
      assertEquals(ExitCode.SUCCESS, preview.code(), preview.err());
      assertTrue(preview.out().endsWith(context(directory, "home") + "\n"), preview.out());
      assertFalse(Files.exists(context(directory, "home")));
      CliResult added = run(directory, code, "context", "add", "home", url);
      assertEquals(ExitCode.SUCCESS, added.code(), added.err());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Home, https://192.0.2.11:7670, 0123456789abcdef0123456789abcdef",
    "home, http://192.0.2.11:7670, 0123456789abcdef0123456789abcdef",
    "home, https://192.0.2.11:7670, nonsense"
  })
  void dryRunValidatesArguments(String name, String url, String code) {
    CliResult preview = run(directory, code, "context", "add", name, url, "--dry-run");
    assertEquals(ExitCode.INVALID_INPUT, preview.code(), preview.out());
  }

  /** Simulates a full disk: the directory can be created, but no file in it. */
  @Test
  void failedSaveLeavesNoContext() throws IOException {
    int length = MAX_PATH - 5 - context(directory, "home").toString().length();
    Path config = Path.of(directory + ("/" + "x".repeat(99)).repeat(41).substring(0, length));
    ApiFixture cluster = ApiFixture.of("nothing-to-do");
    ManagerApi api = cluster.api();
    try (CliFixture node = CliFixture.of(api, "manager.sock", directory.resolve("node"));
        BoundedHttpServer https = ContextTest.serve(cluster.identity(), api)) {
      CliResult result = run(config, code(node), "context", "add", "home", ContextTest.url(https));
      assertEquals(ExitCode.FAILURE, result.code(), result.toString());
      assertTrue(result.err().contains("hint: nothing was saved"), result.err());
      assertTrue(Files.exists(config.resolve("pcctl/contexts")));
      assertFalse(Files.exists(context(config, "home")));
    }
  }

  /** The URL file was not flushed before a power failure. */
  @Test
  void fallsBackToDiscoveredManagersWhenUrlIsLost() throws IOException {
    ApiFixture cluster = ApiFixture.of("nothing-to-do");
    ManagerApi api = cluster.api();
    try (CliFixture node = CliFixture.of(api, "manager.sock", directory.resolve("node"));
        BoundedHttpServer https = ContextTest.serve(cluster.identity(), api)) {
      run(directory, code(node), "context", "add", "home", ContextTest.url(https));
      Files.writeString(context(directory, "home").resolve("url"), "");
      CliResult status = run(directory, "", "cluster", "status", "--context", "home");
      assertEquals(ExitCode.SUCCESS, status.code(), status.err());
    }
  }

  /** The power failed while the context was being added or removed. */
  @Test
  void removesIncompleteContext() throws IOException {
    Path leftover = Files.createDirectories(context(directory, "home"));
    CliResult status = run(directory, "", "cluster", "status", "--context", "home");
    assertEquals(ExitCode.FAILURE, status.code(), status.err());
    assertTrue(status.err().contains("run: pcctl context rm home"), status.err());
    CliResult removed = run(directory, "", "context", "rm", "home");
    assertEquals(ExitCode.SUCCESS, removed.code(), removed.err());
    assertFalse(Files.exists(leftover));
  }

  @Test
  void listsContextsWhenNoneIsCurrent() throws IOException {
    Files.createDirectories(context(directory, "home"));
    Files.createDirectories(context(directory, "shop"));
    CliResult result = run(directory, "", "cluster", "status");
    assertEquals(ExitCode.UNREACHABLE, result.code(), result.err());
    String expected =
        "hint: to connect, run: pcctl context use NAME (available contexts: home, shop)\n";
    assertTrue(result.err().endsWith(expected), result.err());
  }
}
