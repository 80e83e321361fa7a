package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * Fetches snapshots from the agents on swarm managers, because a worker's Docker daemon cannot list
 * services. Tries the agent that responded last first, on the same connection. Not thread-safe.
 */
final class RemoteRoutingSource implements RoutingSource {
  /** The timeout for all agents together. One unreachable node must not use all of it. */
  private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(4);

  private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(1_500);

  private final Supplier<Fact<Set<IpAddress>>> managers;
  private final Function<IpAddress, BoundedHttpClient> connector;
  private final Supplier<RevokedKeys> revokedKeys;
  private final MonotonicClock clock;
  private final Duration totalTimeout;
  private final Duration requestTimeout;
  private Optional<BoundedHttpClient> lastClient = Optional.empty();

  /**
   * Creates a source with the default timeouts.
   *
   * @param managers the addresses of the swarm managers
   * @param revokedKeys the revoked keys
   */
  RemoteRoutingSource(
      Supplier<Fact<Set<IpAddress>>> managers,
      Function<IpAddress, BoundedHttpClient> connector,
      Supplier<RevokedKeys> revokedKeys,
      MonotonicClock clock) {
    this(managers, connector, revokedKeys, clock, TOTAL_TIMEOUT, REQUEST_TIMEOUT);
  }

  /**
   * Creates a source with custom timeouts.
   *
   * @param totalTimeout the timeout for all agents together, measured by the clock
   * @param requestTimeout the timeout for one request, in real time
   */
  RemoteRoutingSource(
      Supplier<Fact<Set<IpAddress>>> managers,
      Function<IpAddress, BoundedHttpClient> connector,
      Supplier<RevokedKeys> revokedKeys,
      MonotonicClock clock,
      Duration totalTimeout,
      Duration requestTimeout) {
    this.managers = managers;
    this.connector = connector;
    this.revokedKeys = revokedKeys;
    this.clock = clock;
    this.totalTimeout = totalTimeout;
    this.requestTimeout = requestTimeout;
  }

  /** Returns a connector that authenticates to other agents as a member of the same cluster. */
  static Function<IpAddress, BoundedHttpClient> tls(Supplier<ClusterTls> tls) {
    return address ->
        BoundedHttpClient.tls(
            new InetSocketAddress(InetAddress.ofLiteral(address.value()), AgentAddress.AGENT_PORT),
            tls,
            new ExpectedPeer.AnyOf(CertificateRole.AGENT),
            RoutingSnapshotCodec.MAX_BYTES);
  }

  @Override
  public Fact<RoutingSnapshot> fetch() {
    Duration deadline = clock.now().plus(totalTimeout);
    Optional<RoutingSnapshot> snapshot = lastClient.flatMap(client -> fetchFrom(client, deadline));
    return snapshot.isPresent()
        ? Fact.known(snapshot.get())
        : managers.get().flatMap(addresses -> fetchFromAny(addresses, deadline));
  }

  private Fact<RoutingSnapshot> fetchFromAny(Set<IpAddress> addresses, Duration deadline) {
    for (IpAddress address : addresses) {
      if (clock.now().compareTo(deadline) >= 0) {
        break;
      }
      BoundedHttpClient client = connector.apply(address);
      Optional<RoutingSnapshot> snapshot = fetchFrom(client, deadline);
      if (snapshot.isPresent()) {
        lastClient = Optional.of(client);
        return Fact.known(snapshot.get());
      }
    }
    return Fact.unknown("cannot get the service list from the agent on any swarm manager");
  }

  /** Fetches a snapshot from one agent. After a failure, that agent is no longer tried first. */
  private Optional<RoutingSnapshot> fetchFrom(BoundedHttpClient client, Duration deadline) {
    Duration remaining = deadline.minus(clock.now());
    Duration timeout = remaining.compareTo(requestTimeout) < 0 ? remaining : requestTimeout;
    try {
      if (!isRevoked(client.peer(timeout))) {
        return Optional.of(
            RoutingSnapshotCodec.read(client.send(AgentEndpoints.GET_ROUTES.call(), timeout)));
      }
    } catch (IOException e) {
      // The caller tries the next agent.
    }
    client.close();
    lastClient = Optional.empty();
    return Optional.empty();
  }

  /** The connection may have been opened before the key was revoked. */
  private boolean isRevoked(RemotePeer peer) {
    return peer instanceof RemotePeer.Certified member
        && revokedKeys.get().contains(member.fingerprint());
  }
}
