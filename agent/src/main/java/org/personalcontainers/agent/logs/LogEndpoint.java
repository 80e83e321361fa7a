package org.personalcontainers.agent.logs;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.LogSwarmObjectCmd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.logs.LogBuffer.OverflowPolicy;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.StackLogs;
import org.personalcontainers.core.api.StackLogs.Line;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;

/** Returns the logs of services from all swarm nodes. Works only on a swarm manager. */
public final class LogEndpoint {
  /** About the time after which Swarm gives up on an unreachable node. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

  /** Longer than any wait for lines, which reports its own timeout. */
  private static final Duration STREAM_START_TIMEOUT = Duration.ofSeconds(30);

  private final LogSourceResolver resolver;
  private final InstantSource clock;

  /**
   * Creates the endpoint.
   *
   * @param largeResponseLock held while reading a large Docker response
   */
  public LogEndpoint(Path docker, Lock largeResponseLock) {
    this(
        new LogSourceResolver(new DockerApiClient(docker, LOOKUP_TIMEOUT, largeResponseLock)),
        InstantSource.system());
  }

  LogEndpoint(LogSourceResolver resolver, InstantSource clock) {
    this.resolver = resolver;
    this.clock = clock;
  }

  public AgentRoute route() {
    return AgentRoute.of(
        AgentEndpoints.GET_LOGS, request -> read(LogQuery.parse(request, clock.instant())));
  }

  private StackLogs read(LogQuery query) throws IOException, InterruptedException {
    Instant now = clock.instant();
    Map<String, String> nodes = resolver.nodeNames();
    List<LogRequest> logRequests = logRequests(query);
    OverflowPolicy overflowPolicy =
        query.after().isPresent() ? OverflowPolicy.KEEP_OLDEST : OverflowPolicy.KEEP_NEWEST;
    LogBuffer buffer = new LogBuffer(overflowPolicy, logRequests.size());
    List<DockerLogStream> streams = new ArrayList<>();
    try {
      for (LogRequest logRequest : logRequests) {
        streams.add(
            new DockerLogStream(
                resolver.api(), buffer, chunk -> collect(buffer, chunk, logRequest, nodes, query)));
        logRequest.command().exec(streams.getLast());
      }
      if (query.after().isPresent()) {
        buffer.awaitFirst(query.pollTimeout());
      } else {
        buffer.awaitAll(TIMEOUT);
      }
    } finally {
      streams.forEach(DockerLogStream::close);
    }
    List<Line> lines = buffer.lines();
    LogCursor next = query.after().orElseGet(() -> LogCursor.at(now)).advance(lines, now);
    return new StackLogs(lines, next.toString(), buffer.notices());
  }

  /** A Docker log request and the service that it belongs to. */
  private record LogRequest(ServiceName service, LogSwarmObjectCmd command) {}

  private List<LogRequest> logRequests(LogQuery query) throws IOException {
    // The typed command never sends "details", and its "since" has only whole seconds.
    String since =
        query
            .after()
            .map(LogCursor::since)
            .or(query::since)
            .map(time -> "&since=" + LogCursor.format(time))
            .orElse("");
    DockerClient docker =
        resolver.api().withTimeout(STREAM_START_TIMEOUT).streaming("&details=true" + since);
    List<LogRequest> logRequests = new ArrayList<>();
    for (ServiceName service : query.services()) {
      String name = query.stack() + "_" + service;
      Optional<LogSwarmObjectCmd> command =
          switch (query.selection()) {
            case ALL -> Optional.of(docker.logServiceCmd(name));
            case FAILED -> resolver.lastFailedTask(name).map(docker::logTaskCmd);
          };
      command.ifPresent(logs -> logRequests.add(new LogRequest(service, configure(logs, query))));
    }
    return logRequests;
  }

  private static LogSwarmObjectCmd configure(LogSwarmObjectCmd command, LogQuery query) {
    command.withStdout(true).withStderr(true).withTimestamps(true);
    return query.after().isPresent() ? command.withFollow(true) : command.withTail(query.tail());
  }

  private static LogBuffer.Demand collect(
      LogBuffer buffer,
      DockerLogStream.Chunk chunk,
      LogRequest logRequest,
      Map<String, String> nodes,
      LogQuery query) {
    Optional<Line> line = LogLineParser.parse(chunk, logRequest.service(), nodes);
    if (line.isEmpty() || chunk.source() == DockerLogStream.Source.SWARM) {
      buffer.addNotice(
          logRequest.service() + ": " + LogSourceResolver.describeSwarmError(chunk.text(), nodes));
      return LogBuffer.Demand.MORE;
    }
    return query.after().filter(cursor -> cursor.hasRead(line.get())).isPresent()
        ? LogBuffer.Demand.MORE
        : buffer.add(line.get());
  }

  /**
   * The parameters of a log request.
   *
   * @param selection all tasks of the services, or the last failed task of each
   * @param tail the number of most recent lines per task
   * @param since the time of the oldest line to return
   * @param after the position to continue from, or empty for the first request
   * @param pollTimeout how long to wait for a new line when continuing
   */
  private record LogQuery(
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
}
