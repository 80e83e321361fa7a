package org.personalcontainers.cli.stack;

import java.time.Duration;
import org.personalcontainers.cli.change.LongPoller;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.value.StackName;

/** Shows or follows the container logs of a stack. */
public final class LogViewer {
  /** A container that starts during a poll is included in the next one. */
  private static final long WAIT_SECONDS = 5;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final ApiClient client;
  private final CliConsole console;
  private final LogPrinter printer;
  private final ApiCall<NoBody, StackLogs> request;

  private LogViewer(ApiClient client, Invocation cli, ApiCall<NoBody, StackLogs> request) {
    this.client = client;
    this.console = cli.console();
    this.printer = new LogPrinter(cli.console(), cli.format());
    this.request = request;
  }

  /**
   * Prints the logs, and follows them if {@code --follow} is set.
   *
   * @param service the service name, or empty for all services
   */
  public static ExitCode show(StackName stack, String service, Invocation cli) {
    ApiCall<NoBody, StackLogs> all =
        LogOptions.applyTo(WorkloadApi.GET_STACK_LOGS.with(ApiParameters.STACK, stack), cli);
    ApiCall<NoBody, StackLogs> request =
        service.isEmpty() ? all : all.with(ApiParameters.LOG_SERVICE, service);
    ApiClient client = cli.client();
    LogViewer viewer = new LogViewer(client, cli, request);
    String next = viewer.print(client.send(request));
    return LogOptions.isFollowing(cli) ? viewer.follow(next) : ExitCode.SUCCESS;
  }

  private String print(StackLogs logs) {
    printer.print(logs);
    return logs.next();
  }

  /**
   * Prints logs until standard output is closed or no manager has been reachable for a long time.
   */
  private ExitCode follow(String cursor) {
    String next = cursor;
    while (!console.out().checkError()) {
      next = print(next.isEmpty() ? pollAfterDelay() : poll(after(next)));
    }
    return ExitCode.SUCCESS;
  }

  private ApiCall<NoBody, StackLogs> after(String next) {
    return request.with(ApiParameters.LOG_AFTER, next).with(ApiParameters.WAIT, WAIT_SECONDS);
  }

  /** No container has started yet, so there is no cursor to long-poll from. */
  private StackLogs pollAfterDelay() {
    try {
      Thread.sleep(RETRY_DELAY);
      return poll(request);
    } catch (InterruptedException e) {
      throw CliException.failed("interrupted");
    }
  }

  private StackLogs poll(ApiCall<NoBody, StackLogs> call) {
    ProgressDisplay progress = new ProgressDisplay(console, OutputFormat.JSON);
    return new LongPoller<>(client, call, progress, "").next(call);
  }
}
