package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.stack.StackProgressWatcher;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests how long the stack watch waits. Each request advances its clock by a minute. */
final class StackWatchTimeoutTest {
  private static final StackName BLOG = new StackName("blog");
  private static final ContentHash CONTENT = new ContentHash("a".repeat(64));

  @TempDir Path directory;
  private final AtomicLong minutes = new AtomicLong();

  @ParameterizedTest
  @CsvSource({
    "STARTING, 0, 14, true",
    "STARTING, 0, 17, false",
    "STARTING, 600, 24, true",
    "STARTING, 600, 27, false",
    "UNKNOWN, 600, 8, false"
  })
  void waitsForPullsAndStartPeriodsOfStartingStack(
      State state, long startPeriodSeconds, int minutesUntilRunning, boolean succeeds)
      throws IOException {
    RequestHandler manager =
        _ -> {
          State now = minutes.incrementAndGet() < minutesUntilRunning ? state : State.RUNNING;
          return ServerResponse.json(
              JsonCodec.of(StackList.class).write(blog(now, startPeriodSeconds)));
        };
    try (CliFixture fixture = CliFixture.of(manager, "manager.sock", directory)) {
      assertEquals(succeeds ? ExitCode.SUCCESS : ExitCode.PARTLY_DONE, watch(fixture));
    }
  }

  private static StackList blog(State state, long startPeriodSeconds) {
    StackList.Source source =
        new StackList.Source(CONTENT, "blog.yml", false, Instant.EPOCH, "anna");
    return new StackList(
        "h",
        List.of(
            new StackList.Stack(
                BLOG,
                state,
                "",
                Optional.of(source),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.of(startPeriodSeconds),
                List.of(),
                Optional.empty(),
                List.of())));
  }

  private ExitCode watch(CliFixture fixture) {
    PrintStream out =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    CliEnvironment environment =
        new CliResult.FakeEnvironment(fixture.variables(), CliEnvironment.OutputKind.PIPE);
    CliConsole console = new CliConsole(InputStream.nullInputStream(), out, out, environment);
    try (ApiClient client = new EndpointResolver(console).localManager()) {
      return new StackProgressWatcher(
              client,
              console,
              OutputFormat.TABLE,
              BLOG,
              () -> TimeUnit.MINUTES.toNanos(minutes.get()))
          .awaitRunning(CONTENT);
    }
  }
}
