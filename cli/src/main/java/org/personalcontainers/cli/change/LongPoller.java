package org.personalcontainers.cli.change;

import java.time.Duration;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;

/**
 * Long-polls an endpoint for changes. Retries while a manager restarts or the leader changes.
 *
 * @param resumeHint the hint that is shown if the user interrupts the command
 */
public record LongPoller<T>(
    ApiClient client,
    ApiCall<NoBody, T> request,
    ProgressDisplay progress,
    String resumeHint,
    Duration unreachableTimeout) {
  private static final Duration UNREACHABLE_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** Shorter outages are not reported to the user. */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

  public LongPoller(
      ApiClient client, ApiCall<NoBody, T> request, ProgressDisplay progress, String resumeHint) {
    this(client, request, progress, resumeHint, UNREACHABLE_TIMEOUT);
  }

  /**
   * Returns the next response, which may be unchanged if the wait time expired.
   *
   * @param hash the hash of the previous response, or empty for the first request
   */
  public T next(String hash, Duration wait) {
    return next(
        hash.isEmpty()
            ? request
            : request.with(ApiParameters.HASH, hash).with(ApiParameters.WAIT, wait.toSeconds()));
  }

  /** Sends the request and retries while the manager is unreachable. */
  public T next(ApiCall<NoBody, T> call) {
    long start = System.nanoTime();
    while (true) {
      try {
        return client.send(call);
      } catch (CliException error) {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        if (error.code() != ExitCode.UNREACHABLE || elapsed.compareTo(unreachableTimeout) > 0) {
          throw error;
        }
        if (elapsed.compareTo(QUIET_PERIOD) > 0) {
          Stream<String> reason = String.valueOf(error.getMessage()).lines();
          progress.show(Stream.concat(reason, Stream.of("Retrying...")).toList());
        }
        pause();
      }
    }
  }

  /** Sleeps before a retry. */
  public void pause() {
    try {
      Thread.sleep(RETRY_DELAY);
    } catch (InterruptedException e) {
      throw CliException.failed("interrupted\n" + resumeHint);
    }
  }
}
