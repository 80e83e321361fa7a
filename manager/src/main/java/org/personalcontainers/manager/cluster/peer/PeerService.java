package org.personalcontainers.manager.cluster.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerListener;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.encryption.EncryptionKeyHolder;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.store.events.EventRecord;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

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
}
