package org.personalcontainers.manager.api;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.index.ApiEndpoints;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.access.UserAuthenticator;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.ManagerPeers;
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

/**
 * Forwards user requests from a follower to the leader, together with the caller. Reads use the
 * manager group, and changes use HTTPS. Each is the fallback for the other. If the leader is
 * unreachable, the request is handled locally.
 */
public final class LeaderForwarder implements RequestHandler {
  private static final Duration TIMEOUT = Duration.ofSeconds(35);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** After this time, a read is also sent over HTTPS, and the follower prepares its own status. */
  private static final Duration GROUP_TIMEOUT = Duration.ofSeconds(2);

  /** How long all requests use HTTPS after it was faster than the group. */
  private static final Duration AVOID_GROUP_FOR = Duration.ofMinutes(1);

  /** After this time, the follower returns its own status if it is ready. */
  private static final Duration STATUS_TIMEOUT = Duration.ofMillis(4500);

  /** How often a waiting request checks whether the leader has changed. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final ManagerApi api;
  private final ClusterAccess cluster;
  private final Supplier<ClusterTls> tls;
  private final int port;
  private volatile long avoidGroupUntil = System.nanoTime();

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
    Caller caller;
    try {
      caller = api.authenticate(request);
    } catch (ApiException e) {
      return e.toResponse();
    }
    return route(request, caller, System.nanoTime());
  }

  private ServerResponse route(ServerRequest request, Caller caller, long start)
      throws InterruptedException {
    // Requests from other managers are not forwarded again.
    if (cluster.raftRole() instanceof RaftRole.Follower role && !request.isFromManager()) {
      boolean connected = cluster.peers().connected().contains(role.leader().node());
      if (!isServedLocally(request, caller, connected)) {
        return forward(role, request, caller, connected, start);
      }
    }
    return api.handleAs(request, caller);
  }

  /**
   * Stops waiting when the leader changes, because the old leader may be partitioned and never
   * respond. After a partial network failure, the group can lose messages while its view still
   * contains the leader, so a slow read is also sent over HTTPS.
   */
  private ServerResponse forward(
      RaftRole.Follower role, ServerRequest request, Caller caller, boolean connected, long start)
      throws InterruptedException {
    NodeName leader = role.leader().node();
    boolean read = request.method().equals("GET");
    boolean useGroup = connected && System.nanoTime() - avoidGroupUntil >= 0;
    CompletionService<ServerResponse> sender =
        new ExecutorCompletionService<>(Thread::startVirtualThread);
    List<Future<ServerResponse>> attempts = new ArrayList<>();
    attempts.add(sender.submit(() -> send(leader, request, caller, useGroup)));
    FutureTask<ServerResponse> local = new FutureTask<>(() -> api.handleAs(request, caller));
    boolean localStarted = false;
    try {
      do {
        Future<ServerResponse> done = sender.poll(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        if (attempts.getFirst().isDone()) {
          return attempts.getFirst().get();
        }
        // The second attempt counts only if the leader answered it.
        if (done != null && done.state() == Future.State.SUCCESS) {
          avoidGroupUntil = System.nanoTime() + AVOID_GROUP_FOR.toNanos();
          return done.get();
        }
        if (read
            && useGroup
            && attempts.size() == 1
            && isOverdue(request, start, GROUP_TIMEOUT)
            && address(leader).isPresent()) {
          attempts.add(sender.submit(() -> forwardOverHttps(leader, request, caller)));
        }
        if (isStatusRequest(request) && isOverdue(request, start, GROUP_TIMEOUT)) {
          if (!localStarted) {
            Thread.startVirtualThread(local);
            localStarted = true;
          }
          if (local.isDone() && isOverdue(request, start, STATUS_TIMEOUT)) {
            return local.get();
          }
        }
      } while (canStillRespond(role, request));
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      attempts.forEach(attempt -> attempt.cancel(true));
      local.cancel(true);
    }
    return read
        ? route(request, caller, start)
        : forwardingFailed(leader, request, "it is no longer the leader");
  }

  /** A long poll has its wait time in addition. */
  private static boolean isOverdue(ServerRequest request, long start, Duration timeout) {
    String wait = request.query().getOrDefault(ApiParameters.WAIT.name(), "");
    long waitSeconds = wait.matches("[0-9]{1,9}") ? Long.parseLong(wait) : 0;
    return System.nanoTime() - start > timeout.plusSeconds(waitSeconds).toNanos();
  }

  private static boolean isStatusRequest(ServerRequest request) {
    return request.path().equals(MonitoringApi.GET_STATUS.path());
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

  /** A request for an unknown endpoint is rejected locally. */
  private static boolean isServedLocally(ServerRequest request, Caller caller, boolean connected) {
    ApiEndpoint.Routing routing =
        ApiEndpoints.find(request.method(), request.path())
            .filter(endpoint ->
                endpoint.role().isEmpty() || caller.method() != CallerIdentity.Method.NONE)
            .map(ApiEndpoint::routing)
            .orElse(ApiEndpoint.Routing.LOCAL);
    return switch (routing) {
      case LEADER -> false;
      case LEADER_IF_CONNECTED -> !connected;
      case LOCAL, SOCKET -> true;
    };
  }

  private ServerResponse send(
      NodeName leader, ServerRequest request, Caller caller, boolean useGroup)
      throws InterruptedException {
    try {
      if (useGroup && isChange(request, caller) && address(leader).isPresent()) {
        return forwardChange(leader, request, caller);
      }
      return useGroup
          ? forwardOverGroup(leader, request, caller)
          : forwardOverHttps(leader, request, caller);
    } catch (RequestNotSentException e) {
      checkNotCancelled();
      return api.handle(request);
    } catch (IOException e) {
      return forwardingFailed(leader, request, String.valueOf(e.getMessage()));
    }
  }

  /** Excludes logins, so that anonymous clients cannot cause handshakes between the managers. */
  private static boolean isChange(ServerRequest request, Caller caller) {
    return !request.method().equals("GET") && caller.method() != CallerIdentity.Method.NONE;
  }

  /**
   * Prefers HTTPS. If the change revokes a key, all managers rejoin the group, which would lose the
   * response.
   */
  private ServerResponse forwardChange(NodeName leader, ServerRequest request, Caller caller)
      throws IOException, InterruptedException {
    try {
      return forwardOverHttps(leader, request, caller);
    } catch (RequestNotSentException e) {
      checkNotCancelled();
      return forwardOverGroup(leader, request, caller);
    }
  }

  /** A request must not run after the client has been notified that its outcome is unknown. */
  private static void checkNotCancelled() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("the request was cancelled");
    }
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

  private ServerResponse forwardOverGroup(NodeName leader, ServerRequest request, Caller caller)
      throws IOException, InterruptedException {
    try {
      return cluster.peers().forward(leader, request, caller);
    } catch (ManagerPeers.NotForwardedException e) {
      return forwardOverHttps(leader, request, caller);
    }
  }

  private ServerResponse forwardOverHttps(NodeName leader, ServerRequest request, Caller caller)
      throws IOException, InterruptedException {
    Optional<InetSocketAddress> address = address(leader);
    if (address.isEmpty()) {
      return api.handle(request);
    }
    RequestTarget target = new RequestTarget(request.path(), request.query());
    Map<String, String> headers =
        Map.of(UserAuthenticator.CALLER_HEADER, UserAuthenticator.encode(caller));
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(
            address.get(), tls, new ExpectedPeer.Member(CertificateRole.MANAGER, leader.value()))) {
      client.peer(CONNECT_TIMEOUT);
      ClientResponse response =
          client.call(request.method(), target.toString(), headers, request.body(), TIMEOUT);
      return new ServerResponse(response.status(), response.contentType(), response.body())
          .withCookie(
              response.headers().getOrDefault("set-cookie", List.of()).stream().findFirst());
    }
  }

  private Optional<InetSocketAddress> address(NodeName leader) {
    return nodeAddress(cluster, leader)
        .map(address -> new InetSocketAddress(address.value(), port));
  }

  /** Returns the node's address from the spec. */
  static Optional<IpAddress> nodeAddress(ClusterAccess cluster, NodeName node) {
    return cluster.state().flatMap(state -> state.spec().node(node)).map(NodeSpec::address);
  }
}
