package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.stack.StackProgressWatcher;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the stack watch when the leader is lost right after it accepted the request. */
final class StackWatchLeaderLossTest {
  @TempDir Path directory;
  private final ManagerApi api = ApiFixture.of("nothing-to-do").api();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  /** The remaining managers report their cached status, in which the stack is not running. */
  @Test
  void unconfirmedStopIsPartlyDone() throws IOException {
    RequestHandler leaderless =
        request ->
            request.query().containsKey("leader_only")
                ? ServerResponse.text(503, "the cluster has no leader")
                : api.handle(request);
    try (CliFixture fixture = CliFixture.of(leaderless, "manager.sock", directory)) {
      assertEquals(
          ExitCode.PARTLY_DONE, watch(fixture, "shop", watch -> watch.awaitStopped(Duration.ZERO)));
    }
    String printed = output.toString(StandardCharsets.UTF_8);
    assertTrue(printed.contains("the cluster has no leader\n"), printed);
    assertTrue(
        printed.contains(
            "error: the stack has not stopped yet\n"
                + "  hint: the cluster continues in the background. "),
        printed);
  }

  private static StackList blog(StackList.State state, char content) {
    ContentHash hash = new ContentHash(String.valueOf(content).repeat(64));
    StackList.Source source = new StackList.Source(hash, "blog.yml", false, Instant.EPOCH, "anna");
    StackName name = new StackName("blog");
    return new StackList(
        "h", List.of(new StackList.Stack(name, state, "", Optional.of(source), List.of())));
  }

  /**
   * The next manager reports the state from before the request until it hears from the new leader.
   */
  @Test
  void ignoresStaleStatusFromFollower() throws IOException {
    Deque<StackList> staleResponses = new ConcurrentLinkedDeque<>();
    staleResponses.add(new StackList("h", List.of()));
    staleResponses.add(blog(StackList.State.STOPPED, 'a'));
    staleResponses.add(blog(StackList.State.RUNNING, 'b'));
    AtomicBoolean electing = new AtomicBoolean(true);
    ManagerApi leader = ApiFixture.of("stack-runs").api();
    RequestHandler follower =
        request -> {
          if (!request.query().containsKey("leader_only")) {
            return ServerResponse.json(JsonCodec.of(StackList.class).write(staleResponses.pop()));
          }
          return electing.getAndSet(false)
              ? ServerResponse.text(503, "the cluster has no leader")
              : leader.handle(request);
        };
    ContentHash content = new ContentHash("a".repeat(64));
    try (CliFixture fixture = CliFixture.of(follower, "manager.sock", directory)) {
      while (!staleResponses.isEmpty()) {
        assertEquals(
            ExitCode.SUCCESS, watch(fixture, "blog", watch -> watch.awaitRunning(content)));
      }
    }
  }

  private ExitCode watch(
      CliFixture fixture, String stack, Function<StackProgressWatcher, ExitCode> action) {
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    CliEnvironment environment =
        new CliResult.FakeEnvironment(fixture.variables(), CliEnvironment.OutputKind.PIPE);
    CliConsole console = new CliConsole(InputStream.nullInputStream(), out, out, environment);
    try (ApiClient client = new EndpointResolver(console).localManager()) {
      return action.apply(
          new StackProgressWatcher(client, console, OutputFormat.TABLE, new StackName(stack)));
    }
  }
}
