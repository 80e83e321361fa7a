package org.personalcontainers.cli.stack;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.StackLogs;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.StackName;

/** The last log lines of recently failed tasks, which usually show the cause of the failure. */
record FailedTaskLogs(List<StackLogs.Line> lines) {
  private static final long TAIL_LINES = 10;

  /** Recent lines may not be available yet, and a busy swarm may not return them in time. */
  private static final int MAX_ATTEMPTS = 3;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** Each attempt may contact all managers, and the rest of the error output waits for it. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  static FailedTaskLogs of(ApiClient client, StackName stack) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    FailedTaskLogs logs = fetch(client, stack);
    for (int attempts = 1;
        logs.lines().isEmpty() && attempts < MAX_ATTEMPTS && System.nanoTime() - deadline < 0;
        attempts++) {
      LockSupport.parkNanos(RETRY_DELAY.toNanos());
      logs = fetch(client, stack);
    }
    return logs;
  }

  /** Returns no lines on failure, so that the rest of the error output is still printed. */
  private static FailedTaskLogs fetch(ApiClient client, StackName stack) {
    try {
      return new FailedTaskLogs(
          client
              .send(
                  ApiEndpoints.GET_STACK_LOGS
                      .with(ApiParameters.STACK, stack)
                      .with(ApiParameters.LOG_FAILED, true)
                      .with(ApiParameters.LOG_TAIL, TAIL_LINES))
              .lines());
    } catch (CliException e) {
      return new FailedTaskLogs(List.of());
    }
  }

  void print(ServiceName service, CliConsole console) {
    lines.stream()
        .filter(line -> line.service().equals(service))
        .map(line -> "    | " + TerminalSanitizer.sanitize(line.text()))
        .forEach(console.err()::println);
  }
}
