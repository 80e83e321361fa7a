package org.personalcontainers.cli.stack;

import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.StackLogs;

/** The options that select which log lines are shown. */
public final class LogOptions {
  private static final String FOLLOW = "--follow";
  private static final String TAIL = "--tail";
  private static final String SINCE = "--since";
  private static final String DEFAULT_TAIL = "100";

  private LogOptions() {}

  public static CliCommand addTo(CliCommand command) {
    return command
        .flag("Follow log output", "-f", FOLLOW)
        .option("N", "Number of lines to show per container (default: 100)", TAIL)
        .option("DURATION", "Show logs newer than this, such as 30s, 10m, 24h or 7d", SINCE);
  }

  static boolean isFollowing(Invocation cli) {
    return cli.isSet(FOLLOW);
  }

  /**
   * Adds the options to the request. With {@code --since} and no {@code --tail}, all lines that fit
   * in a response are requested.
   */
  static ApiCall<NoBody, StackLogs> applyTo(ApiCall<NoBody, StackLogs> logs, Invocation cli) {
    Optional<String> duration = cli.option(SINCE);
    Optional<String> tail = cli.option(TAIL);
    ApiCall<NoBody, StackLogs> withSince =
        duration.isPresent()
            ? logs.with(ApiParameters.LOG_SINCE, HumanDurations.parse(duration.get()).toSeconds())
            : logs;
    if (tail.isEmpty() && duration.isPresent()) {
      return withSince;
    }
    return withSince.with(ApiParameters.LOG_TAIL, parseTail(tail.orElse(DEFAULT_TAIL)));
  }

  private static long parseTail(String text) {
    if (!text.matches("[0-9]{1,6}")) {
      throw CliException.invalidInput(
          "invalid value for " + TAIL + ": \"" + text + "\": expected a number");
    }
    return Long.parseLong(text);
  }
}
