package org.personalcontainers.agent.server;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.agent.jobs.RevokedKeysFile;
import org.personalcontainers.agent.server.AgentAuthorizer.Permission;
import org.personalcontainers.agent.status.StatusPoller;
import org.personalcontainers.agent.status.StatusSnapshot;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Records the leader's fence and returns an observation that started after the request arrived, or
 * at most the requested maximum age before. A long poll with a hash returns 204 if the status did
 * not change before the timeout.
 */
public record ObservationEndpoint(
    FenceStore fenceStore,
    StatusPoller poller,
    RevokedKeysFile revokedKeys,
    AgentAuthorizer authorizer,
    Consumer<Duration> skipHealCounts) {
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  /** Lasts until the leader's next request, which would wait for a slow observation in between. */
  private static final Duration SKIP_TIME = Duration.ofSeconds(8);

  public AgentRoute route() {
    return new AgentRoute(AgentEndpoints.OBSERVE, this::handle);
  }

  private ServerResponse handle(ServerRequest request) throws InterruptedException {
    ObserveRequest query = ObserveRequest.parse(request);
    return query.fence().isEmpty()
            || authorizer.permissions(request.peer()).contains(Permission.EXECUTE)
        ? respond(query)
        : ServerResponse.error(
            ErrorCode.FORBIDDEN, "only a client that can dispatch steps can send a fence");
  }

  private ServerResponse respond(ObserveRequest query) throws InterruptedException {
    Optional<Fence> previousFence = fenceStore.highest();
    Optional<FenceStore.CheckResult> check = query.signedFence().map(fenceStore::check);
    if (check.isPresent() && check.get() instanceof FenceStore.Unavailable(String problem)) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, problem);
    }
    if (check.filter(FenceStore.Accepted.class::isInstance).isPresent()) {
      query.revokedKeys().ifPresent(revokedKeys::update);
      skipHealCounts.accept(query.skipsHealCounts() ? SKIP_TIME : Duration.ZERO);
    }
    boolean superseded = check.filter(FenceStore.Superseded.class::isInstance).isPresent();
    Duration wait = superseded ? Duration.ZERO : query.waitTimeout();
    return wait.isZero()
        ? respond(previousFence, observe(query))
        : awaitChange(previousFence, query);
  }

  private Optional<StatusSnapshot> observe(ObserveRequest query) throws InterruptedException {
    return query.latestAfter().isZero()
        ? poller.fresh(query.maxAge(), TIMEOUT)
        : poller.fresh(query.maxAge(), query.latestAfter()).or(poller::latest);
  }

  private ServerResponse awaitChange(Optional<Fence> previousFence, ObserveRequest query)
      throws InterruptedException {
    Optional<StatusSnapshot> snapshot =
        poller.awaitChange(query.hash(), query.waitTimeout(), TIMEOUT);
    return snapshot.isEmpty() && isHighest(query.fence())
        ? ServerResponse.noContent()
        : respond(previousFence, snapshot.or(poller::latest));
  }

  /** A leader that was superseded during the long poll needs a full response to find out. */
  private boolean isHighest(Optional<Fence> fence) {
    return fence.isEmpty() || fence.equals(fenceStore.highest());
  }

  private ServerResponse respond(Optional<Fence> previousFence, Optional<StatusSnapshot> snapshot) {
    return snapshot
        .map(current -> toResponse(previousFence, current))
        .map(response -> ServerResponse.json(AgentMessageCodec.write(response)))
        .orElseGet(() ->
            ServerResponse.error(
                ErrorCode.UNAVAILABLE,
                "observing the node took longer than " + TIMEOUT.toSeconds() + "s"));
  }

  private ObserveResponse toResponse(Optional<Fence> previousFence, StatusSnapshot snapshot) {
    Optional<FenceStore.SignedFence> highest = fenceStore.highestSigned();
    return new ObserveResponse(
        snapshot.hash(),
        highest.map(FenceStore.SignedFence::fence),
        highest.flatMap(FenceStore.SignedFence::signature),
        previousFence,
        snapshot.observation());
  }
}
