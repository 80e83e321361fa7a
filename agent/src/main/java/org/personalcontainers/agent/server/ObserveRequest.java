package org.personalcontainers.agent.server;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * The query parameters of an observation request.
 *
 * @param signedFence the leader's fence; empty if the client is not the leader
 * @param hash the hash of the status that the client already has; empty if it has none
 * @param waitTimeout how long to wait for a status with a different hash
 * @param maxAge the maximum age of the observation, if the client does not wait for a change
 * @param latestAfter how long to wait for a new observation before the latest one is returned, of
 *     any age; zero never returns an old one
 * @param revokedKeys the leader's list of revoked keys; empty if the request does not include the
 *     list
 * @param skipsHealCounts whether the leader needs fast observations more than heal counts
 */
record ObserveRequest(
    Optional<FenceStore.SignedFence> signedFence,
    String hash,
    Duration waitTimeout,
    Duration maxAge,
    Duration latestAfter,
    Optional<RevokedKeys> revokedKeys,
    boolean skipsHealCounts) {
  private static final long MAX_WAIT_SECONDS = 25;
  private static final long MAX_AGE_MILLIS = 1_000;

  /** The upper limit for a P-256 signature in text form. */
  private static final int MAX_SIGNATURE_LENGTH = 200;

  /** Parses the query. Throws an IllegalArgumentException if a parameter is invalid. */
  static ObserveRequest parse(ServerRequest request) {
    Optional<String> signature =
        request
            .query(AgentEndpoints.SIGNATURE)
            .filter(text -> !text.isEmpty() && text.length() <= MAX_SIGNATURE_LENGTH);
    return new ObserveRequest(
        fence(request).map(fence -> new FenceStore.SignedFence(fence, signature)),
        request.query(ApiParameters.HASH).orElse(""),
        Duration.ofSeconds(atMost(MAX_WAIT_SECONDS, request.query(ApiParameters.WAIT))),
        Duration.ofMillis(atMost(MAX_AGE_MILLIS, request.query(AgentEndpoints.WITHIN))),
        Duration.ofSeconds(atMost(MAX_WAIT_SECONDS, request.query(AgentEndpoints.LATEST_AFTER))),
        request.query(AgentEndpoints.REVOKED).map(RevokedKeys::parse),
        request.query(AgentEndpoints.SKIP_HEAL_COUNTS).orElse(false));
  }

  Optional<Fence> fence() {
    return signedFence.map(FenceStore.SignedFence::fence);
  }

  static Optional<Fence> fence(ServerRequest request) {
    return request
        .query(AgentEndpoints.EPOCH)
        .map(epoch ->
            new Fence(
                epoch,
                request.require(AgentEndpoints.TERM),
                request.require(ApiParameters.REVISION)));
  }

  private static long atMost(long limit, Optional<Long> value) {
    return Math.min(limit, value.orElse(0L));
  }
}
