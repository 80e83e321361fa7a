package org.personalcontainers.agent.logs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.ServerRequest;

/**
 * The parameters of a log request.
 *
 * @param selection all tasks of the services, or the last failed task of each
 * @param tail the number of most recent lines per task
 * @param since the time of the oldest line to return
 * @param after the position to continue from, or empty for the first request
 * @param pollTimeout how long to wait for a new line when continuing
 */
record LogQuery(
    StackName stack,
    List<ServiceName> services,
    TaskSelection selection,
    int tail,
    Optional<Instant> since,
    Optional<LogCursor> after,
    Duration pollTimeout) {
  private static final long MAX_LINES = 2_000;
  private static final long MAX_WAIT_SECONDS = 25;
  private static final long MAX_SINCE_SECONDS = Duration.ofDays(3650).toSeconds();

  /** The tasks whose logs are returned. */
  enum TaskSelection {
    ALL,
    FAILED
  }

  /** Parses query parameters. Throws an IllegalArgumentException if one is invalid. */
  static LogQuery parse(ServerRequest request, Instant now) {
    return new LogQuery(
        request.require(ApiParameters.STACK),
        Stream.of(request.require(AgentEndpoints.SERVICES).split(",", -1))
            .map(ServiceName::new)
            .toList(),
        request.query(ApiParameters.LOG_FAILED).orElse(false)
            ? TaskSelection.FAILED
            : TaskSelection.ALL,
        (int) Math.min(MAX_LINES, request.query(ApiParameters.LOG_TAIL).orElse(MAX_LINES)),
        request
            .query(ApiParameters.LOG_SINCE)
            .map(seconds -> now.minusSeconds(Math.min(MAX_SINCE_SECONDS, seconds))),
        request.query(ApiParameters.LOG_AFTER).map(LogCursor::parse),
        Duration.ofSeconds(
            Math.min(MAX_WAIT_SECONDS, request.query(ApiParameters.WAIT).orElse(0L))));
  }
}
