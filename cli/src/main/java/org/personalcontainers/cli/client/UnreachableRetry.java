package org.personalcontainers.cli.client;

import java.time.Duration;
import java.util.function.Supplier;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;

/**
 * Retries a request during temporary unavailability: a node or the local manager is still booting,
 * a bootstrap commits late on a slow disk, or the managers are electing a leader.
 */
public final class UnreachableRetry {
  /** A node that boots at the same time as the others sends its join request within this time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private UnreachableRetry() {}

  /** Runs the request, which must be safe to repeat. */
  public static <T> T call(CliConsole console, Supplier<T> request) {
    Duration timeout = TIMEOUT.multipliedBy(console.environment().timeoutFactor());
    long deadline = System.nanoTime() + timeout.toNanos();
    String lastReason = "";
    while (true) {
      try {
        return request.get();
      } catch (CliException error) {
        if (error.code() != ExitCode.UNREACHABLE || System.nanoTime() > deadline) {
          throw error;
        }
        String reason = String.valueOf(error.getMessage());
        if (!reason.equals(lastReason)) {
          console.warn(reason + "\n  Retrying for up to " + timeout.toSeconds() + "s...");
          lastReason = reason;
        }
        pause(RETRY_DELAY);
      }
    }
  }

  public static void pause(Duration delay) {
    try {
      Thread.sleep(delay);
    } catch (InterruptedException e) {
      throw CliException.failed("interrupted; run the command again to resume");
    }
  }
}
