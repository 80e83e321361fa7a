package org.personalcontainers.agent.logs;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.LogSwarmObjectCmd;
import com.github.dockerjava.api.model.SwarmNode;
import com.github.dockerjava.api.model.SwarmNodeDescription;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.logs.LogBuffer.OverflowPolicy;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.StackLogs.Line;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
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

  /** Parses a Docker log line with timestamps and details: {@code TIME KEY=VALUE,... message}. */
  static final class LogLineParser {
    private static final String NODE = "com.docker.swarm.node.id";
    private static final String TASK = "com.docker.swarm.task.id";

    private LogLineParser() {}

    /**
     * Returns empty if the chunk is not a log line.
     *
     * @param nodes the node names by swarm node id
     */
    static Optional<Line> parse(
        DockerLogStream.Chunk chunk, ServiceName service, Map<String, String> nodes) {
      String[] parts = chunk.text().split(" ", 3);
      if (parts.length < 2) {
        return Optional.empty();
      }
      try {
        Map<String, String> details = parseDetails(parts[1]);
        String node = details.getOrDefault(NODE, "");
        return Optional.of(
            new Line(
                Instant.parse(parts[0]),
                service,
                nodes.getOrDefault(node, node),
                details.getOrDefault(TASK, ""),
                stream(chunk.source()),
                parts.length == 3 ? parts[2] : ""));
      } catch (DateTimeException e) {
        return Optional.empty();
      }
    }

    private static StackLogs.Stream stream(DockerLogStream.Source source) {
      return switch (source) {
        case OUT, SWARM -> StackLogs.Stream.STDOUT;
        case ERR -> StackLogs.Stream.STDERR;
      };
    }

    private static Map<String, String> parseDetails(String text) {
      Map<String, String> details = new TreeMap<>();
      for (String pair : text.split(",", -1)) {
        int separator = pair.indexOf('=');
        if (separator > 0) {
          details.put(pair.substring(0, separator), pair.substring(separator + 1));
        }
      }
      return details;
    }
  }

  /** Looks up the swarm nodes and tasks that a log request needs. */
  record LogSourceResolver(DockerApiClient api) {
    private static final Set<String> FAILED_STATES = Set.of("failed", "rejected", "complete");

    /** Returns the node names by swarm node id. A node that is still joining has no name. */
    Map<String, String> nodeNames() throws IOException {
      List<SwarmNode> nodes = new ArrayList<>();
      api.run(docker -> nodes.addAll(docker.listSwarmNodesCmd().exec())).orThrow();
      Map<String, String> names = new HashMap<>();
      for (SwarmNode node : nodes) {
        Optional.ofNullable(node.getDescription())
            .map(SwarmNodeDescription::getHostname)
            .ifPresent(name -> names.put(node.getId(), name));
      }
      return names;
    }

    /**
     * Returns the id of the service's task that most recently exited without being stopped, or that
     * has not finished starting for a long time.
     */
    Optional<String> lastFailedTask(String service) throws IOException {
      NavigableMap<String, String> failed = new TreeMap<>();
      api.forEach(
              DockerApiClient.filtered("/tasks", "service", List.of(service)),
              task -> {
                JsonNode status = task.path("Status");
                if (FAILED_STATES.contains(status.path("State").asText())
                    || isStuckStarting(task)) {
                  failed.put(status.path("Timestamp").asText(), task.path("ID").asText());
                }
              })
          .orThrow();
      return Optional.ofNullable(failed.lastEntry()).map(Map.Entry::getValue);
    }

    private static boolean isStuckStarting(JsonNode task) {
      return task.at("/Status/State").asText().equals("starting")
          && Instant.parse(task.at("/Status/Timestamp").asText())
              .isBefore(Instant.now().minus(Duration.ofMinutes(1)));
    }

    /** Shortens an error that Swarm inserts into a log stream, and replaces node ids with names. */
    static String describeSwarmError(String message, Map<String, String> nodes) {
      String reason =
          message.replaceFirst("(?s).*incomplete log stream.*reasons: ", "logs are incomplete: ");
      for (Map.Entry<String, String> node : nodes.entrySet()) {
        reason = reason.replace(node.getKey(), node.getValue());
      }
      return reason.strip();
    }
  }

  /**
   * A client's position in the logs. It is tracked per task, because node clocks differ and a line
   * from another node can arrive later with a slightly older timestamp.
   *
   * @param latest the time of the newest line read
   * @param tasks the time of the last line of each recently active task
   */
  record LogCursor(Instant latest, SortedMap<String, Instant> tasks) {
    /** Lines can be lost if node clocks differ by more than this. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    /** The cursor must fit into a request URL. */
    private static final int MAX_TASKS = 80;

    LogCursor {
      tasks = SortedCopies.copy(tasks);
    }

    static LogCursor at(Instant now) {
      return new LogCursor(now, new TreeMap<>());
    }

    /** Returns the time from which logs must be read again. */
    Instant since() {
      return latest.minus(MAX_CLOCK_SKEW);
    }

    boolean hasRead(Line line) {
      return !line.at().isAfter(Optional.ofNullable(tasks.get(line.task())).orElse(Instant.MIN));
    }

    /**
     * Returns the cursor after the given lines.
     *
     * @param now the upper bound, so that a node whose clock is ahead does not advance the cursor
     *     for other nodes
     */
    LogCursor advance(Collection<Line> lines, Instant now) {
      SortedMap<String, Instant> last = new TreeMap<>(tasks);
      lines.forEach(line -> last.merge(line.task(), line.at(), LogCursor::later));
      Instant newest =
          last.values().stream().filter(at -> !at.isAfter(now)).max(ORDER).orElse(latest);
      Instant newLatest = later(latest, newest);
      last.values().removeIf(at -> at.isBefore(newLatest.minus(MAX_CLOCK_SKEW)));
      return new LogCursor(newLatest, limitToNewest(last));
    }

    private static final Comparator<Instant> ORDER = Comparator.naturalOrder();

    private static Instant later(Instant one, Instant other) {
      return one.isAfter(other) ? one : other;
    }

    private static SortedMap<String, Instant> limitToNewest(SortedMap<String, Instant> last) {
      return last.entrySet().stream()
          .sorted(Map.Entry.<String, Instant>comparingByValue().reversed())
          .limit(MAX_TASKS)
          .collect(
              Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (a, b) -> a, TreeMap::new));
    }

    /** Parses a cursor. Throws an IllegalArgumentException if it is invalid. */
    static LogCursor parse(String text) {
      try {
        SortedMap<String, Instant> tasks = new TreeMap<>();
        String[] parts = text.split("_", -1);
        for (int part = 1; part < parts.length; part++) {
          String[] task = parts[part].split("~", 2);
          tasks.put(task[0], parseInstant(task[1]));
        }
        return new LogCursor(parseInstant(parts[0]), tasks);
      } catch (NumberFormatException | DateTimeException | IndexOutOfBoundsException e) {
        throw new IllegalArgumentException("invalid log cursor in parameter \"after\"", e);
      }
    }

    private static Instant parseInstant(String text) {
      int dot = text.indexOf('.');
      return Instant.ofEpochSecond(
          Long.parseLong(text.substring(0, dot)), Long.parseLong(text.substring(dot + 1)));
    }

    /** Formats a time as the Docker API expects it. */
    static String format(Instant time) {
      return "%d.%09d".formatted(time.getEpochSecond(), time.getNano());
    }

    /** Uses only characters that need no URL encoding. */
    @Override
    public String toString() {
      StringBuilder text = new StringBuilder(format(latest));
      tasks.forEach((task, at) -> text.append('_').append(task).append('~').append(format(at)));
      return text.toString();
    }
  }
}
