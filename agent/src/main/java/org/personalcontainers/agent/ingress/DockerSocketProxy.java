package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * Serves the read-only part of the Docker API that Traefik's swarm provider needs: ping, version,
 * services, networks and tasks. No part of a request is forwarded to Docker, and responses contain
 * only the fields that {@link ResponseFilter} allows. If Docker is unavailable, the proxy returns
 * an error instead of an empty list, so that Traefik keeps its routes.
 */
public final class DockerSocketProxy implements RequestHandler {
  private static final Pattern PATH = Pattern.compile("(?:/v1\\.[0-9]{1,3})?(/.*)");

  /** Enough for several thousand tasks, which is more than a swarm of small machines runs. */
  private static final int MAX_BYTES = 1 << 20;

  /**
   * The API version of all responses, whichever version the client requests; the served fields are
   * the same in all versions. From 1.29 on, Traefik filters networks by scope.
   */
  private static final ObjectNode VERSION =
      JsonNodeFactory.instance
          .objectNode()
          .put("Version", "personal-containers")
          .put("ApiVersion", "1.44")
          .put("MinAPIVersion", "1.24")
          .put("Os", "linux");

  /** After this time without a change, every running Traefik has the current routes. */
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(20);

  private static final Duration QUIET_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int MAX_QUIET_POLLS = 5;

  private final RoutingSnapshotCache snapshots;
  private final TraefikPollTracker passes;
  private final TraefikLabelRewriter labels;

  /**
   * Creates a proxy.
   *
   * @param drainTimeout how long shutdown waits for a running provider pass, in real time
   */
  DockerSocketProxy(
      RoutingSource source,
      MonotonicClock clock,
      Duration drainTimeout,
      Supplier<String> loginUrl) {
    this.labels = new TraefikLabelRewriter(loginUrl);
    this.snapshots = new RoutingSnapshotCache(source, clock);
    this.passes = new TraefikPollTracker(clock, drainTimeout);
  }

  /**
   * Creates the proxy for a Docker daemon.
   *
   * @param docker the daemon's socket
   * @param largeResponseLock held while reading a large Docker response
   * @param tls the TLS identity for querying other agents if this node is not a swarm manager
   * @param revokedKeys the revoked keys
   */
  public static DockerSocketProxy forDaemon(
      Path docker,
      Lock largeResponseLock,
      Supplier<ClusterTls> tls,
      Supplier<RevokedKeys> revokedKeys,
      Supplier<String> loginUrl) {
    return forDaemon(
        docker, largeResponseLock, tls, revokedKeys, loginUrl, DockerQuerySession.TIMEOUT);
  }

  /**
   * Creates the proxy with a custom timeout.
   *
   * @param timeout the timeout for reading one snapshot from Docker
   */
  static DockerSocketProxy forDaemon(
      Path docker,
      Lock largeResponseLock,
      Supplier<ClusterTls> tls,
      Supplier<RevokedKeys> revokedKeys,
      Supplier<String> loginUrl,
      Duration timeout) {
    MonotonicClock clock = MonotonicClock.system();
    RoutingSource local = new DockerRoutingSource(docker, clock, largeResponseLock, timeout);
    RoutingSource remote =
        new RemoteRoutingSource(
            new SwarmMemberReader(docker, clock, timeout)::managers,
            RemoteRoutingSource.tls(tls),
            revokedKeys,
            clock);
    return new DockerSocketProxy(
        local.or(remote), clock, TraefikPollTracker.DRAIN_TIMEOUT, loginUrl);
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    if (!request.method().equals("GET")) {
      return ServerResponse.error(ErrorCode.FORBIDDEN, "only GET requests are allowed");
    }
    Matcher path = PATH.matcher(request.path());
    try {
      return path.matches() ? route(path.group(1), request) : notFound();
    } catch (IllegalArgumentException e) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  RoutingSnapshotCache snapshots() {
    return snapshots;
  }

  /** Waits a few seconds at most for running provider passes to finish. */
  void drain() throws InterruptedException {
    passes.drain();
  }

  private ServerResponse route(String path, ServerRequest request) throws InterruptedException {
    return switch (path) {
      case "/_ping" -> {
        // Only a Traefik that has just started sends this, and it has no routes yet.
        snapshots.markChanged();
        yield ServerResponse.text(200, "OK");
      }
      case "/version" -> json(VERSION);
      case "/services" -> services(request);
      case "/networks" -> networks(filters(request, "driver", "scope"));
      case "/tasks" -> tasks(filters(request, "desired-state", "service"));
      default -> notFound();
    };
  }

  private static DockerListFilters filters(ServerRequest request, String... supported) {
    return DockerListFilters.parse(request.query(), Set.of(supported));
  }

  /** Handles the first request of a provider pass. Traefik lists services without filters. */
  private ServerResponse services(ServerRequest request) throws InterruptedException {
    checkNoFilters(request);
    Fact<RoutingSnapshot> snapshot = passes.isPolling() ? awaitChange() : snapshots.forNewPass();
    return passes.tryStart()
        ? list(
            snapshot,
            it ->
                it.services().stream()
                    .filter(TraefikLabelRewriter::hasValidBackend)
                    .map(labels::rewrite)
                    .toList(),
            service -> true)
        : ServerResponse.error(ErrorCode.UNAVAILABLE, "the agent on this node is shutting down");
  }

  /**
   * Delays a pass that would tell Traefik nothing new. With a request for each service in every
   * second, such passes would be most of the work of an idle agent.
   */
  private Fact<RoutingSnapshot> awaitChange() throws InterruptedException {
    Fact<RoutingSnapshot> snapshot = snapshots.forNewPass();
    for (int i = 0;
        i < MAX_QUIET_POLLS && snapshots.unchangedFor().compareTo(QUIET_PERIOD) > 0;
        i++) {
      Thread.sleep(QUIET_POLL_INTERVAL);
      snapshot = snapshots.forNewPass();
    }
    return snapshot;
  }

  private static void checkNoFilters(ServerRequest request) {
    filters(request);
  }

  private ServerResponse networks(DockerListFilters filters) throws InterruptedException {
    passes.recordRequest();
    return list(
        snapshots.forCurrentPass(),
        RoutingSnapshot::networks,
        network ->
            filters.matches("driver", RoutingSnapshot.text(network, "Driver"))
                && filters.matches("scope", RoutingSnapshot.text(network, "Scope")));
  }

  private ServerResponse tasks(DockerListFilters filters) throws InterruptedException {
    passes.recordRequest();
    return list(
        snapshots.forCurrentPass(),
        RoutingSnapshot::tasks,
        task ->
            filters.matches("service", RoutingSnapshot.text(task, "ServiceID"))
                && filters.matches("desired-state", RoutingSnapshot.text(task, "DesiredState")));
  }

  private static ServerResponse list(
      Fact<RoutingSnapshot> snapshot,
      Function<RoutingSnapshot, List<ObjectNode>> selector,
      Predicate<ObjectNode> filter) {
    return switch (snapshot) {
      case Fact.Known<RoutingSnapshot>(RoutingSnapshot current) ->
          json(selector.apply(current).stream().filter(filter).toList());
      case Fact.Unknown<RoutingSnapshot>(String reason) ->
          ServerResponse.error(ErrorCode.UNAVAILABLE, reason);
    };
  }

  private static ServerResponse json(List<ObjectNode> content) {
    return json(JsonNodeFactory.instance.arrayNode().addAll(content));
  }

  private static ServerResponse json(JsonNode content) {
    byte[] body = DockerApiClient.bytes(content);
    return body.length > MAX_BYTES
        ? ServerResponse.error(ErrorCode.UNAVAILABLE, "the response exceeds the size limit")
        : ServerResponse.json(body);
  }

  /** Like an error from Docker, an API error has a "message" field, which Traefik logs. */
  private static ServerResponse notFound() {
    return ServerResponse.error(ErrorCode.NOT_FOUND, "page not found");
  }

  /**
   * Tracks provider passes: the series of requests with which Traefik reads the swarm. A pass that
   * has started must finish, because Traefik drops the routes of every service whose tasks it
   * cannot list, until a later pass succeeds. Thread-safe.
   */
  private static final class TraefikPollTracker {
    /** Two requests of the same pass are less than this far apart. */
    private static final Duration MAX_REQUEST_GAP = Duration.ofMillis(500);

    private static final Duration MAX_PASS_GAP = Duration.ofMillis(1500);
    static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final MonotonicClock clock;
    private final Duration drainTimeout;
    private volatile Optional<Duration> lastRequest = Optional.empty();
    private volatile boolean draining;

    /**
     * Creates a tracker.
     *
     * @param drainTimeout how long shutdown waits for a running pass, in real time
     */
    TraefikPollTracker(MonotonicClock clock, Duration drainTimeout) {
      this.clock = clock;
      this.drainTimeout = drainTimeout;
    }

    /**
     * Starts a pass unless the agent is shutting down. Call it once the snapshot is available. If
     * the first request is rejected, Traefik keeps its routes.
     */
    boolean tryStart() {
      if (draining) {
        return false;
      }
      recordRequest();
      // Either this thread sees the flag, or the draining thread sees this request.
      return !draining;
    }

    void recordRequest() {
      lastRequest = Optional.of(clock.now());
    }

    /** Rejects new passes and blocks until the running ones have finished. */
    void drain() throws InterruptedException {
      draining = true;
      long maxPolls = drainTimeout.dividedBy(POLL_INTERVAL);
      for (long polls = 0; polls < maxPolls && hadRequestWithin(MAX_REQUEST_GAP); polls++) {
        Thread.sleep(POLL_INTERVAL);
      }
    }

    /** Returns whether a Traefik has just completed a pass. */
    boolean isPolling() {
      return hadRequestWithin(MAX_PASS_GAP);
    }

    private boolean hadRequestWithin(Duration period) {
      return lastRequest.filter(time -> clock.now().minus(time).compareTo(period) < 0).isPresent();
    }
  }
}
