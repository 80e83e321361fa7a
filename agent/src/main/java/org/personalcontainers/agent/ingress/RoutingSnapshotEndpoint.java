package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Handles GET /v1/routes, which returns the routing snapshot to agents on workers. The client must
 * be a current swarm node, because the certificates of removed nodes do not expire.
 */
public final class RoutingSnapshotEndpoint implements RequestHandler {
  static final String PATH = "/v1/routes";

  private final ExpiringValue<Fact<RoutingSnapshot>> snapshot;
  private final ExpiringValue<Fact<Set<String>>> names;

  /**
   * Creates the endpoint.
   *
   * @param names the names of the swarm's nodes
   */
  RoutingSnapshotEndpoint(
      RoutingSource source, Supplier<Fact<Set<String>>> names, MonotonicClock clock) {
    this.snapshot = new ExpiringValue<>(source::fetch, clock);
    this.names = new ExpiringValue<>(names, clock);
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

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    return switch (names.get()) {
      case Fact.Unknown<Set<String>>(String reason) ->
          ServerResponse.error(ErrorCode.UNAVAILABLE, reason);
      case Fact.Known<Set<String>>(Set<String> nodeNames) ->
          isSwarmNode(nodeNames, request.peer())
              ? snapshotResponse()
              : ServerResponse.error(ErrorCode.FORBIDDEN, "the client is not a node of this swarm");
    };
  }

  private static boolean isSwarmNode(Set<String> names, RemotePeer peer) {
    return peer instanceof RemotePeer.Certified member && names.contains(member.name());
  }

  private ServerResponse snapshotResponse() throws InterruptedException {
    return switch (snapshot.get()) {
      case Fact.Unknown<RoutingSnapshot>(String reason) ->
          ServerResponse.error(ErrorCode.UNAVAILABLE, reason);
      case Fact.Known<RoutingSnapshot>(RoutingSnapshot snapshot) -> snapshotResponse(snapshot);
    };
  }

  private static ServerResponse snapshotResponse(RoutingSnapshot snapshot) {
    try {
      return ServerResponse.json(RoutingSnapshotCodec.write(snapshot));
    } catch (IOException e) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }
}
