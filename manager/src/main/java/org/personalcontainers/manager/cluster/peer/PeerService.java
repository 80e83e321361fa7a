package org.personalcontainers.manager.cluster.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.peer.PeerRequest.ForwardedResponse;
import org.personalcontainers.manager.cluster.peer.PeerRequest.PeerState;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerListener;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.encryption.EncryptionKeyHolder;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.store.events.EventRecord;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Connects this manager to its peers. It joins the peer group, rejoins when necessary, broadcasts
 * its observations, and caches those of the others. The manager keeps working if it cannot join the
 * group.
 */
public final class PeerService implements ManagerPeers, AutoCloseable {
  /** How often updates that cause no wake-up, such as a new reconcile pass, are broadcast. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final NodeName self;
  private final Dependencies dependencies;
  private final Supplier<Optional<PeerConfig>> configSource;
  private final ObservationCache observations;
  private final PeerRequestHandler requestHandler;
  private final EncryptionKeyRecovery keyRecovery;
  private final PeerStateSync stateSync;

  private final AtomicLong viewChanges = new AtomicLong();
  private final PeriodicTask task;
  private volatile Optional<Membership> membership = Optional.empty();
  private volatile SortedSet<NodeName> connected = new TreeSet<>();

  private PeerBackoff retry = PeerBackoff.NONE;

  /**
   * The components that the service uses.
   *
   * @param lastPass the last reconcile pass; empty if this manager is not the leader
   * @param log receives diagnostic messages
   */
  public record Dependencies(
      EventLog eventLog,
      EncryptionKeyHolder keyHolder,
      Supplier<Optional<ReconcilePass>> lastPass,
      ForwardedRequestHandler forwardedHandler,
      GroupConnector connector,
      Consumer<String> log) {}

  private record Membership(PeerGroup group, PeerConfig config) {}

  private PeerService(
      NodeName self, Dependencies dependencies, Supplier<Optional<PeerConfig>> configSource) {
    this.self = self;
    this.dependencies = dependencies;
    this.configSource = configSource;
    this.observations = new ObservationCache(self, System::nanoTime);
    this.requestHandler =
        new PeerRequestHandler(
            dependencies.eventLog(),
            () -> dependencies.lastPass().get().map(ObservationCache::fullUpdate),
            dependencies.forwardedHandler(),
            dependencies.keyHolder());
    this.keyRecovery =
        new EncryptionKeyRecovery(
            dependencies.keyHolder(), dependencies.eventLog(), dependencies.log());
    this.stateSync = new PeerStateSync(observations, dependencies.log());
    this.task =
        new PeriodicTask(
            "exchange state with the other managers", POLL_INTERVAL, dependencies.log());
  }

  /**
   * Starts the service on its own thread.
   *
   * @param configSource supplies empty while there is no peer to connect to
   */
  public static PeerService start(
      NodeName self, Dependencies dependencies, Supplier<Optional<PeerConfig>> configSource) {
    PeerService service = new PeerService(self, dependencies, configSource);
    service.task.onExit(service::leave).repeat(Duration.ZERO, POLL_INTERVAL, service::runOnce);
    return service;
  }

  /** Signals that the peers or the pending broadcasts may have changed. Never blocks. */
  public void wake() {
    task.wake();
  }

  private void runOnce() throws IOException {
    updateMembership(configSource.get());
    keyRecovery.reconcile(peerClients());
    stateSync.reconcile(peerClients());
    if (membership.isPresent()) {
      broadcastObservations(membership.get().group());
    }
  }

  private List<PeerClient> peerClients() {
    return connected().stream()
        .filter(member -> !member.equals(self))
        .flatMap(
            member -> membership.stream().map(current -> new PeerClient(current.group(), member)))
        .toList();
  }

  private void updateMembership(Optional<PeerConfig> config) {
    boolean unchanged =
        membership.isPresent()
            && config.filter(membership.get().config()::canKeepConnection).isPresent();
    if (!unchanged) {
      leave();
    }
    if (config.isPresent()) {
      updateMembership(config.get());
    }
  }

  private void updateMembership(PeerConfig config) {
    if (membership.isEmpty() && retry.isDue(System.nanoTime())) {
      join(config);
    } else if (membership.isPresent() && !membership.get().config().equals(config)) {
      membership.get().group().updatePeers(config.others());
      membership = Optional.of(new Membership(membership.get().group(), config));
    }
  }

  private void join(PeerConfig config) {
    try {
      membership =
          Optional.of(
              new Membership(
                  dependencies.connector().join(self, config, new GroupListener()), config));
      retry = PeerBackoff.NONE;
    } catch (IOException e) {
      handleJoinFailure(String.valueOf(e.getMessage()));
    }
  }

  /** Records a repeated failure only once. */
  private void handleJoinFailure(String reason) {
    if (!reason.equals(retry.failure())) {
      dependencies
          .eventLog()
          .recordLocal(
              EventType.MANAGER_DISCONNECTED,
              "manager cannot connect to the other managers, retrying: " + reason);
    }
    retry = retry.afterFailure(System.nanoTime(), reason);
  }

  private void leave() {
    membership.ifPresent(last -> last.group().close());
    membership = Optional.empty();
    connected = new TreeSet<>();
  }

  private void broadcastObservations(PeerGroup group) throws IOException {
    Optional<PeerBroadcast.Observations> update =
        dependencies.lastPass().get().flatMap(observations::nextUpdate);
    if (update.isPresent()) {
      group.broadcast(PeerBroadcast.CODEC.write(update.get()));
    }
  }

  /**
   * Returns no members until the join has completed. The first view arrives earlier, when requests
   * cannot be sent yet.
   */
  @Override
  public SortedSet<NodeName> connected() {
    return SortedCopies.copy(membership.isPresent() ? connected : new TreeSet<NodeName>());
  }

  @Override
  public long viewChanges() {
    return viewChanges.get();
  }

  @Override
  public Optional<CachedObservations> cachedObservations() {
    return observations.cachedObservations();
  }

  @Override
  public ServerResponse forward(NodeName to, ServerRequest request, Caller caller)
      throws IOException {
    return client(to).forward(request, caller);
  }

  /** Sends this manager's pending events to the leader. */
  public void sendEvents(NodeName leader, List<EventRecord> events) throws IOException {
    client(leader).sendEvents(events);
  }

  private PeerClient client(NodeName peer) throws NotForwardedException {
    return membership
        .map(current -> new PeerClient(current.group(), peer))
        .orElseThrow(() -> new NotForwardedException("not connected to any other manager"));
  }

  /** Handles messages from the group. Only requests can block. */
  private final class GroupListener implements PeerListener {
    @Override
    public void onView(SortedSet<NodeName> members) {
      SortedSet<NodeName> previous = connected;
      connected = members;
      viewChanges.incrementAndGet();
      members.stream()
          .filter(member -> !previous.contains(member) && !member.equals(self))
          .forEach(stateSync::addPeer);
      recordViewChange(previous, members);
      wake();
    }

    @Override
    public byte[] onRequest(NodeName sender, byte[] request) {
      return requestHandler.handle(request);
    }

    @Override
    public void onBroadcast(NodeName sender, byte[] message) {
      try {
        switch (PeerBroadcast.CODEC.read(message)) {
          case PeerBroadcast.Observations update -> observations.apply(sender, update);
        }
      } catch (DecodeException e) {
        dependencies
            .log()
            .accept(
                "cannot decode a broadcast from the manager on " + sender + ": " + e.getMessage());
      }
    }
  }

  /** Only the first member records the event, to avoid duplicates. */
  private void recordViewChange(SortedSet<NodeName> previous, SortedSet<NodeName> current) {
    if (current.size() > 1 && current.getFirst().equals(self)) {
      String names = current.stream().map(NodeName::value).collect(Collectors.joining(", "));
      dependencies
          .eventLog()
          .record(
              EventType.MANAGERS_CONNECTED, EventSubject.CLUSTER, "connected managers: " + names);
    } else if (current.size() == 1 && previous.size() > 1) {
      dependencies
          .eventLog()
          .recordLocal(
              EventType.MANAGER_DISCONNECTED, "manager lost its connection to all other managers");
    }
  }

  @Override
  public void close() {
    task.stop();
    task.join(CLOSE_TIMEOUT);
  }

  /** Joins the manager peer group. */
  @FunctionalInterface
  public interface GroupConnector {
    /** Blocks until this manager is in the group, alone or with others. */
    PeerGroup join(NodeName self, PeerConfig config, PeerListener listener) throws IOException;
  }

  /**
   * Handles requests from other managers.
   *
   * @param observations all observations of the last pass, if this manager is the leader
   */
  private record PeerRequestHandler(
      EventLog eventLog,
      Supplier<Optional<PeerBroadcast.Observations>> observations,
      ForwardedRequestHandler forwardedHandler,
      EncryptionKeyHolder keyHolder) {
    private static final JsonCodec<ApiError> ERROR_CODEC = JsonCodec.of(ApiError.class);

    /** Also responds to malformed requests, so that the sender does not have to wait. */
    byte[] handle(byte[] message) {
      return PeerEnvelope.decode(message)
          .map(this::handle)
          .orElseGet(() -> encode(error(400, "the request is truncated")));
    }

    private byte[] handle(PeerEnvelope message) {
      try {
        return switch (PeerRequest.CODEC.read(message.header())) {
          case PeerRequest.GetState getState -> encodeState();
          case PeerRequest.AddEvents(var events) -> {
            eventLog.addAll(events);
            yield encode(ServerResponse.noContent());
          }
          case PeerRequest.GetKeys keys -> encodeKeys();
          case PeerRequest.Forward forwarded ->
              encode(limitSize(handleForwarded(forwarded, message.body())));
        };
      } catch (DecodeException e) {
        return encode(error(400, "cannot decode the request: " + e.getMessage()));
      }
    }

    private byte[] encodeKeys() {
      EncryptionKeyring.Keys keys = new EncryptionKeyring.Keys(keyHolder.keys());
      return new PeerEnvelope(EncryptionKeyring.CODEC.write(keys), new byte[0]).encode();
    }

    private byte[] encodeState() {
      PeerState state = new PeerState(observations.get());
      return new PeerEnvelope(PeerState.CODEC.write(state), new byte[0]).encode();
    }

    /**
     * The peer is anonymous here, because the sender's certificate identifies the forwarding
     * manager and not the client.
     */
    private ServerResponse handleForwarded(PeerRequest.Forward forwarded, byte[] body) {
      ServerRequest request =
          new ServerRequest(
              forwarded.method(),
              forwarded.path(),
              forwarded.query(),
              body,
              new RemotePeer.Anonymous());
      try {
        return forwardedHandler.handle(request, forwarded.caller());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return error(503, "the manager is shutting down");
      }
    }

    private static ServerResponse limitSize(ServerResponse response) {
      return response.body().length < PeerGroup.MAX_MESSAGE_BYTES / 2
          ? response
          : error(
              503, "the response is too large to forward (" + response.body().length + " bytes)");
    }

    private static ServerResponse error(int status, String message) {
      return ServerResponse.json(
          status,
          ERROR_CODEC.write(
              ApiError.of(
                  ErrorCode.ofStatus(status), message, "run the command on the leader node")));
    }

    private static byte[] encode(ServerResponse response) {
      var header = new ForwardedResponse(response.status(), response.type(), response.cookie());
      return new PeerEnvelope(ForwardedResponse.CODEC.write(header), response.body()).encode();
    }
  }

  /**
   * Fetches the observations of each new peer, retrying until it succeeds. The new peer does the
   * same.
   */
  private static final class PeerStateSync {
    private final ObservationCache observations;
    private final Consumer<String> log;
    private final Map<NodeName, PeerBackoff> pendingPeers = new ConcurrentSkipListMap<>();

    PeerStateSync(ObservationCache observations, Consumer<String> log) {
      this.observations = observations;
      this.log = log;
    }

    /** Schedules a fetch from the peer. Never blocks. */
    void addPeer(NodeName peer) {
      pendingPeers.put(peer, PeerBackoff.NONE);
    }

    /**
     * Must be called periodically. Never blocks.
     *
     * @param peers the connected peers; no others are contacted
     */
    void reconcile(List<PeerClient> peers) {
      for (PeerClient client : peers) {
        Optional<PeerBackoff> due =
            Optional.ofNullable(pendingPeers.get(client.peer()))
                .filter(retry -> retry.isDue(System.nanoTime()));
        if (due.isPresent()) {
          pendingPeers.remove(client.peer());
          Thread.startVirtualThread(() -> fetch(client, due.get()));
        }
      }
    }

    private void fetch(PeerClient client, PeerBackoff retry) {
      try {
        PeerState state = client.fetchState();
        state.observations().ifPresent(update -> observations.apply(client.peer(), update));
      } catch (IOException e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(retry.failure())) {
          logFailure(client, reason);
        }
        pendingPeers.putIfAbsent(client.peer(), retry.afterFailure(System.nanoTime(), reason));
      } catch (DecodeException e) {
        logFailure(client, String.valueOf(e.getMessage()));
      }
    }

    private void logFailure(PeerClient client, String reason) {
      log.accept("cannot fetch the observations from " + client.peer() + ": " + reason);
    }
  }

  /** The last failure and the time of the next attempt. */
  private record PeerBackoff(long dueAt, Duration delay, String failure) {
    static final PeerBackoff NONE = new PeerBackoff(0, Duration.ofMillis(500), "");

    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    boolean isDue(long now) {
      return failure.isEmpty() || now - dueAt >= 0;
    }

    /** Doubles the delay, up to a minute. */
    PeerBackoff afterFailure(long now, String reason) {
      Duration doubled = delay.multipliedBy(2);
      Duration next = doubled.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : doubled;
      return new PeerBackoff(now + next.toNanos(), next, reason);
    }
  }
}
