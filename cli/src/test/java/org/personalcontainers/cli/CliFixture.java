package org.personalcontainers.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;

/** A node in a directory: the real API on a Unix socket, backed by an in-memory cluster. */
public final class CliFixture implements AutoCloseable {
  private final Map<String, String> variables = new HashMap<>();
  private final ApiFixture apiFixture;
  private final BoundedHttpServer server;

  private CliFixture(Path directory, ApiFixture apiFixture, RequestHandler handler, String socket)
      throws IOException {
    this.apiFixture = apiFixture;
    Files.createDirectories(directory.resolve("home"));
    variables.put("PCCTL_RUN", directory.toString());
    variables.put("PCCTL_NO_RETRY", "1");
    variables.put("HOME", directory.resolve("home").toString());
    this.server =
        BoundedHttpServer.unix(
            directory.resolve(socket),
            PosixFilePermissions.fromString("rw-rw----"),
            ServerLimits.forDaemon(),
            handler);
  }

  /** Creates a manager node whose cluster is loaded from the given golden plan folder. */
  static CliFixture of(String folder, Path directory) throws IOException {
    ApiFixture apiFixture = ApiFixture.of(folder);
    return new CliFixture(directory, apiFixture, apiFixture.api(), "manager.sock");
  }

  /** Creates a node whose socket is served by the given handler. */
  public static CliFixture of(RequestHandler handler, String socket, Path directory)
      throws IOException {
    return new CliFixture(directory, ApiFixture.of("nothing-to-do"), handler, socket);
  }

  ApiFixture apiFixture() {
    return apiFixture;
  }

  CliFixture with(String variable, String value) {
    variables.put(variable, value);
    return this;
  }

  public Map<String, String> variables() {
    return variables;
  }

  /** Runs a command without a terminal. */
  public CliResult run(String... args) {
    return CliResult.runIn(
        new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.PIPE), "", args);
  }

  /** Runs a command with piped input. */
  CliResult piped(String input, String... args) {
    return CliResult.runIn(
        new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.PIPE), input, args);
  }

  /**
   * Runs a command on a terminal with the given input. Line wrap control sequences are removed from
   * the output.
   */
  CliResult atTerminal(String input, String... args) {
    CliResult result =
        CliResult.runIn(
            new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.TERMINAL),
            input,
            args);
    return new CliResult(
        result.code(), result.out().replaceAll("\u001b\\[\\?7[hl]", ""), result.err());
  }

  @Override
  public void close() throws IOException {
    server.close();
  }

  int revision() {
    String json = run("cluster", "status", "--output", "json").out();
    return Integer.parseInt(json.replaceAll("(?s).*\"revision\": (\\d+).*", "$1"));
  }
}
