package org.personalcontainers.manager.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.ClusterUpdate;
import org.personalcontainers.core.api.monitoring.ClusterUsage;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Streams the status and the stacks. All streams share one long poll for each of them, and the
 * encoded results.
 */
final class WatchEndpoint {
  static final int MAX_STREAMS_PER_USER = 8;

  /** Leaves six of the server's streams for exec sessions and events. */
  static final int MAX_STREAMS = 10;

  /** Findings and usage do not end a long poll, so this is also their refresh interval. */
  private static final Duration LONG_POLL = Duration.ofSeconds(5);

  private static final Duration MAX_STATUS_AGE = LONG_POLL.multipliedBy(2);

  /** The status and the stacks are the same for all roles. */
  private static final RemotePeer POLLER = new RemotePeer.LocalUser("watch", "watch");

  private static final JsonCodec<ClusterUpdate> UPDATE = JsonCodec.of(ClusterUpdate.class);
  private static final JsonCodec<ClusterStatus> STATUS = JsonCodec.large(ClusterStatus.class);
  private static final JsonCodec<StackList> STACKS = JsonCodec.large(StackList.class);

  private final ApiContext context;
  private final NodeName self;
  private final UsageMonitor usage;
  private final RequestHandler api;
  private final Duration interval;
  private final SharedPoller<Encoded> status = new SharedPoller<>(this::pollStatus, this::pause);
  private final SharedPoller<Encoded> stacks = new SharedPoller<>(this::pollStacks, this::pause);
  private final List<SharedPoller<?>> pollers;
  private final StreamLimiter limiter =
      new StreamLimiter("watch", MAX_STREAMS_PER_USER, MAX_STREAMS);

  /** The time in nanoseconds until which the leader's last status counts as current. */
  private volatile long currentUntil = System.nanoTime();

  /** Two instances are equal only if they share the array. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Encoded(String hash, byte[] json) {}

  private record State(
      Optional<Encoded> status, Optional<Encoded> stacks, boolean stale, long lastEvent) {}

  /**
   * Creates the endpoint.
   *
   * @param api answers requests as for a client, so it forwards them on a follower
   * @param interval the shortest time between two changes; an idle stream waits twice as long
   */
  WatchEndpoint(
      ApiContext context,
      NodeName self,
      UsageMonitor usage,
      RequestHandler api,
      Duration interval) {
    this.context = context;
    this.self = self;
    this.usage = usage;
    this.api = api;
    this.interval = interval;
    this.pollers = List.of(status, stacks, new SharedPoller<>(this::measure, () -> LONG_POLL));
  }

  ApiRoute route() {
    return new ApiRoute(MonitoringApi.WATCH, this::open);
  }

  private ServerResponse open(ApiRequest request) {
    context.state(); // Fails if there is no cluster.
    return limiter.open(
        request.caller().name(),
        out -> {
          pollers.forEach(SharedPoller::subscribe);
          try {
            stream(request, out);
          } finally {
            pollers.forEach(SharedPoller::unsubscribe);
          }
        });
  }

  /** The first message waits for both the status and the stacks, until a heartbeat is due. */
  private void stream(ApiRequest request, OutputStream out)
      throws IOException, InterruptedException {
    State sent = new State(Optional.empty(), Optional.empty(), true, -1);
    long nextChange = System.nanoTime();
    long nextHeartbeat = nextChange + 2 * interval.toNanos();
    do {
      long now = System.nanoTime();
      State state =
          new State(status.latest(), stacks.latest(), isStale(), context.eventLog().lastId());
      boolean changed = !state.equals(sent);
      boolean complete = state.status().isPresent() && state.stacks().isPresent();
      if ((changed && complete && now - nextChange >= 0) || now - nextHeartbeat >= 0) {
        if (!request.isStillAuthorized()) {
          return;
        }
        write(out, sent, state);
        sent = state;
        nextChange = changed ? now + interval.toNanos() : now;
        nextHeartbeat = now + 2 * interval.toNanos();
      }
    } while (context.eventLog().await(Long.MAX_VALUE, interval.dividedBy(10)));
  }

  private boolean isStale() {
    return hasNoLeader() || System.nanoTime() - currentUntil >= 0;
  }

  private boolean hasNoLeader() {
    return context.cluster().raftRole() instanceof RaftRole.NoLeader;
  }

  /** Appends the shared JSON to the small fields, so that no stream encodes or copies it. */
  private void write(OutputStream out, State sent, State state) throws IOException {
    Instant time = context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    byte[] head =
        UPDATE.write(
            new ClusterUpdate(
                self, time, state.stale(), Optional.empty(), Optional.empty(), state.lastEvent()));
    out.write("data: ".getBytes(UTF_8));
    out.write(head, 0, head.length - 1);
    writeIfChanged(out, "status", sent.status(), state.status());
    writeIfChanged(out, "stacks", sent.stacks(), state.stacks());
    out.write("}\n\n".getBytes(UTF_8));
    out.flush();
  }

  private static void writeIfChanged(
      OutputStream out, String field, Optional<Encoded> sent, Optional<Encoded> value)
      throws IOException {
    if (value.isPresent() && !value.equals(sent)) {
      out.write((",\"" + field + "\":").getBytes(UTF_8));
      out.write(value.get().json());
    }
  }

  /** Without a leader, each request observes all nodes. */
  private Duration pause() {
    return hasNoLeader() ? interval.multipliedBy(3) : interval;
  }

  private Optional<Encoded> pollStatus(Optional<Encoded> previous) throws InterruptedException {
    Optional<ClusterStatus> polled = get(MonitoringApi.GET_STATUS, previous).map(STATUS::read);
    polled.ifPresent(found -> {
      boolean fromLeader = found.leader().isPresent() && found.cached().isEmpty();
      currentUntil = System.nanoTime() + (fromLeader ? MAX_STATUS_AGE.toNanos() : 0);
    });
    return polled.map(found -> new Encoded(found.hash(), STATUS.write(withOwnUsage(found))));
  }

  /** The leader measures only once a minute, unless it serves a stream itself. */
  private ClusterStatus withOwnUsage(ClusterStatus polled) {
    Set<NodeName> ready =
        polled.nodes().stream()
            .filter(node -> node.state() != ClusterStatus.NodeState.UNREACHABLE)
            .map(ClusterStatus.Node::name)
            .collect(Collectors.toSet());
    SortedMap<NodeName, ClusterUsage.Node> nodes = new TreeMap<>();
    polled.usage().forEach(node -> nodes.put(node.name(), node));
    usage.latest(ready).forEach(node -> nodes.put(node.name(), node));
    return polled.withHealth(polled.health(), List.copyOf(nodes.values()));
  }

  /** The monitor keeps the result. */
  private Optional<NoBody> measure(Optional<NoBody> none) throws InterruptedException {
    usage.current();
    return none;
  }

  private Optional<Encoded> pollStacks(Optional<Encoded> previous) throws InterruptedException {
    return get(WorkloadApi.LIST_STACKS, previous)
        .map(json -> new Encoded(STACKS.read(json).hash(), json))
        .filter(polled -> previous.stream().noneMatch(old -> old.hash().equals(polled.hash())));
  }

  private Optional<byte[]> get(ApiEndpoint<NoBody, ?> endpoint, Optional<Encoded> previous)
      throws InterruptedException {
    ApiCall<?, ?> call =
        previous
            .<ApiCall<?, ?>>map(known ->
                endpoint
                    .with(ApiParameters.HASH, known.hash())
                    .with(ApiParameters.WAIT, isStale() ? 0 : LONG_POLL.toSeconds()))
            .orElseGet(endpoint::call);
    ServerResponse response =
        api.handle(new ServerRequest("GET", call.path(), call.query(), new byte[0], POLLER));
    return response.status() == 200 ? Optional.of(response.body()) : Optional.empty();
  }

  /** Polls one value for all of its subscribers, and only while it has any. Thread-safe. */
  private static final class SharedPoller<T> {
    /** Reads the value. Can block as long as a long poll. */
    @FunctionalInterface
    interface Source<T> {
      /** Returns empty if the value is not available, which keeps the previous one. */
      Optional<T> poll(Optional<T> previous) throws InterruptedException;
    }

    private final Source<T> source;
    private final Supplier<Duration> interval;
    private volatile Optional<T> latest = Optional.empty();
    private int subscribers;
    private boolean running;

    /**
     * Creates a poller.
     *
     * @param interval the shortest time between the starts of two polls
     */
    SharedPoller(Source<T> source, Supplier<Duration> interval) {
      this.source = source;
      this.interval = interval;
    }

    Optional<T> latest() {
      return latest;
    }

    synchronized void subscribe() {
      subscribers++;
      if (!running) {
        running = true;
        Thread.ofVirtual().name("watch-poller").start(this::run);
      }
    }

    /** The current poll is not interrupted, so a page that is reloaded gets the value at once. */
    synchronized void unsubscribe() {
      subscribers--;
    }

    private void run() {
      while (keepRunning()) {
        try {
          pollAndPause();
        } catch (InterruptedException | RuntimeException e) {
          Thread thread = Thread.currentThread();
          thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
      }
    }

    private void pollAndPause() throws InterruptedException {
      long start = System.nanoTime();
      try {
        source.poll(latest).ifPresent(value -> latest = Optional.of(value));
      } finally {
        Thread.sleep(interval.get().minusNanos(System.nanoTime() - start));
      }
    }

    private synchronized boolean keepRunning() {
      running = subscribers > 0;
      if (!running) {
        latest = Optional.empty();
      }
      return running;
    }
  }
}
