package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Returns the routing snapshot to agents on workers. The client must be a current swarm node,
 * because the certificates of removed nodes do not expire.
 */
public final class RoutingSnapshotEndpoint {

  private final ExpiringValue<Fact<RoutingSnapshot>> snapshot;
  private final ExpiringValue<Fact<Set<String>>> names;

  /**
   * Creates the endpoint.
   *
   * @param names the names of the swarm's nodes
   */
  RoutingSnapshotEndpoint(
      RoutingSource source, Supplier<Fact<Set<String>>> names, MonotonicClock clock) {
    this.snapshot = new ExpiringValue<>(source::fetch, RoutingSnapshotCache::timeToLive, clock);
    this.names = new ExpiringValue<>(names, _ -> Duration.ofSeconds(1), clock);
  }

  /**
   * Creates an endpoint that queries only the local Docker daemon.
   *
   * @param docker the daemon's socket
   * @param largeResponseLock held while reading a large Docker response
   */
  public static RoutingSnapshotEndpoint forDaemon(Path docker, Lock largeResponseLock) {
    MonotonicClock clock = MonotonicClock.system();
    return new RoutingSnapshotEndpoint(
        new DockerRoutingSource(docker, clock, largeResponseLock, DockerQuerySession.TIMEOUT),
        new SwarmMemberReader(docker, clock, DockerQuerySession.TIMEOUT)::names,
        clock);
  }

  public AgentRoute route() {
    return new AgentRoute(AgentEndpoints.GET_ROUTES, this::handle);
  }

  private ServerResponse handle(ServerRequest request) throws IOException, InterruptedException {
    Set<String> nodes = AgentRoute.known(names.get());
    return request.peer() instanceof RemotePeer.Certified member && nodes.contains(member.name())
        ? ServerResponse.json(RoutingSnapshotCodec.write(AgentRoute.known(snapshot.get())))
        : ServerResponse.error(ErrorCode.FORBIDDEN, "the client is not a node of this swarm");
  }
}
