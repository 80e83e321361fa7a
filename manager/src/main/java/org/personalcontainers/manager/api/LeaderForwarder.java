package org.personalcontainers.manager.api;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.RequestNotSentException;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Forwards user requests from a follower to the leader, together with the user's name. Uses the
 * manager group, or HTTPS if the leader is not in the group view. If the leader is unreachable, the
 * request is handled locally.
 *
 * <p>Unauthenticated requests are never forwarded, because an enrollment proof is bound to its TLS
 * connection.
 */
public final class LeaderForwarder implements RequestHandler {
  private static final Duration TIMEOUT = Duration.ofSeconds(35);

  /** How often a waiting request checks whether the leader has changed. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final ManagerApi api;
  private final ClusterAccess cluster;
  private final Supplier<ClusterTls> tls;
  private final int port;

  /**
   * Creates a forwarder.
   *
   * @param port the API port of every manager
   */
  public LeaderForwarder(
      ManagerApi api, ClusterAccess cluster, Supplier<ClusterTls> tls, int port) {
    this.api = api;
    this.cluster = cluster;
    this.tls = tls;
    this.port = port;
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    Optional<String> actor = userName(request.peer());
    if (cluster.raftRole() instanceof RaftRole.Follower role && actor.isPresent()) {
      boolean connected = cluster.peers().connected().contains(role.leader().node());
      return isServedLocally(request, connected)
          ? api.handle(request)
          : forward(role, request, actor.get(), connected);
    }
    return api.handle(request);
  }

  /**
   * Stops waiting when the leader changes, because the old leader may be partitioned and never
   * respond.
   */
  private ServerResponse forward(
      RaftRole.Follower role, ServerRequest request, String actor, boolean connected)
      throws InterruptedException {
    NodeName leader = role.leader().node();
    FutureTask<ServerResponse> task =
        new FutureTask<>(() -> forward(leader, request, actor, connected));
    Thread.startVirtualThread(task);
    try {
      do {
        if (awaitDone(task)) {
          return task.get();
        }
      } while (canStillRespond(role, request));
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      task.cancel(true);
    }
    return request.method().equals("GET")
        ? handle(request)
        : forwardingFailed(leader, request, "it is no longer the leader");
  }

  /**
   * A follower that stalls loses contact with a healthy leader. A change cannot be sent again, so
   * it waits until an election has really started.
   */
  private boolean canStillRespond(RaftRole.Follower role, ServerRequest request) {
    RaftRole current = cluster.raftRole();
    return current.equals(role)
        || (!request.method().equals("GET") && current.equals(new RaftRole.NoLeader(role.term())));
  }

  private static boolean awaitDone(FutureTask<?> task) throws InterruptedException {
    try {
      task.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      // The caller gets the exception when it reads the result.
    }
    return true;
  }

  /** A request for an unknown endpoint is rejected locally. */
  private static boolean isServedLocally(ServerRequest request, boolean connected) {
    ApiEndpoint.Routing routing =
        ApiEndpoints.find(request.method(), request.path())
            .map(ApiEndpoint::routing)
            .orElse(ApiEndpoint.Routing.LOCAL);
    return switch (routing) {
      case LEADER -> false;
      case LEADER_IF_CONNECTED -> !connected;
      case LOCAL, SOCKET -> true;
    };
  }

  /** Returns the user to forward for. Requests from other managers are not forwarded again. */
  private static Optional<String> userName(RemotePeer peer) {
    return switch (peer) {
      case RemotePeer.LocalUser(String user, String group) -> Optional.of(user);
      case RemotePeer.Certified member when member.role() == CertificateRole.USER ->
          Optional.of(member.name());
      case RemotePeer.Certified other -> Optional.empty();
      case RemotePeer.Unauthenticated unauthenticated -> Optional.empty();
      case RemotePeer.Anonymous anonymous -> Optional.empty();
    };
  }

  private ServerResponse forward(
      NodeName leader, ServerRequest request, String actor, boolean connected)
      throws InterruptedException {
    try {
      return connected
          ? forwardOverGroup(leader, request, actor)
          : forwardOverHttps(leader, request, actor);
    } catch (RequestNotSentException e) {
      return handleLocallyUnlessCancelled(request);
    } catch (IOException e) {
      return forwardingFailed(leader, request, String.valueOf(e.getMessage()));
    }
  }

  /** A request must not run after the client has been notified that its outcome is unknown. */
  private ServerResponse handleLocallyUnlessCancelled(ServerRequest request)
      throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("the request was cancelled");
    }
    return api.handle(request);
  }

  private static ServerResponse forwardingFailed(
      NodeName leader, ServerRequest request, String reason) {
    String message = "the request to the leader " + leader + " was interrupted: " + reason;
    ApiException error =
        request.method().equals("GET")
            ? ApiException.noLeader(message, "try again")
            : ApiException.unknownOutcome(message, request.path());
    return error.toResponse();
  }

  private ServerResponse forwardOverGroup(NodeName leader, ServerRequest request, String actor)
      throws IOException, InterruptedException {
    try {
      return cluster.peers().forward(leader, request, actor);
    } catch (ManagerPeers.NotForwardedException e) {
      return forwardOverHttps(leader, request, actor);
    }
  }

  private ServerResponse forwardOverHttps(NodeName leader, ServerRequest request, String actor)
      throws IOException, InterruptedException {
    Optional<InetSocketAddress> address = address(leader);
    if (address.isEmpty()) {
      return api.handle(request);
    }
    RequestTarget target = new RequestTarget(request.path(), request.query()).with("for", actor);
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(
            address.get(), tls, new ExpectedPeer.Member(CertificateRole.MANAGER, leader.value()))) {
      ClientResponse response =
          client.call(request.method(), target.toString(), request.body(), TIMEOUT);
      return new ServerResponse(response.status(), response.contentType(), response.body());
    }
  }

  private Optional<InetSocketAddress> address(NodeName leader) {
    return nodeAddress(cluster, leader)
        .map(address -> new InetSocketAddress(address.value(), port));
  }

  /** Returns the node's address from the spec. */
  static Optional<IpAddress> nodeAddress(ClusterAccess cluster, NodeName node) {
    return cluster
        .state()
        .flatMap(state -> Optional.ofNullable(state.spec().nodes().get(node)))
        .map(NodeSpec::address);
  }
}
