package org.personalcontainers.agent.server;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.core.step.Fence;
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
 */
record ObserveRequest(
    Optional<FenceStore.SignedFence> signedFence,
    String hash,
    Duration waitTimeout,
    Duration maxAge,
    Duration latestAfter,
    Optional<RevokedKeys> revokedKeys) {
  private static final long MAX_WAIT_SECONDS = 25;
  private static final long MAX_AGE_MILLIS = 1_000;

  /** The upper limit for a P-256 signature in text form. */
  private static final int MAX_SIGNATURE_LENGTH = 200;

  /** Parses the query. Throws an IllegalArgumentException if a parameter is invalid. */
  static ObserveRequest parse(ServerRequest request) {
    SortedMap<String, String> query = request.query();
    return new ObserveRequest(
        parseSignedFence(query),
        query.getOrDefault("hash", ""),
        Duration.ofSeconds(Math.min(MAX_WAIT_SECONDS, parseNumber(query, "wait"))),
        Duration.ofMillis(Math.min(MAX_AGE_MILLIS, parseNumber(query, "within"))),
        Duration.ofSeconds(Math.min(MAX_WAIT_SECONDS, parseNumber(query, "latestAfter"))),
        Optional.ofNullable(query.get("revoked")).map(RevokedKeys::parse));
  }

  Optional<Fence> fence() {
    return signedFence.map(FenceStore.SignedFence::fence);
  }

  private static Optional<FenceStore.SignedFence> parseSignedFence(
      SortedMap<String, String> query) {
    Optional<String> signature =
        Optional.ofNullable(query.get("signature"))
            .filter(text -> !text.isEmpty() && text.length() <= MAX_SIGNATURE_LENGTH);
    return fence(query).map(fence -> new FenceStore.SignedFence(fence, signature));
  }

  private static Optional<Fence> fence(SortedMap<String, String> query) {
    return query.containsKey("epoch") || query.containsKey("term") || query.containsKey("revision")
        ? Optional.of(
            new Fence(
                parseNumber(query, "epoch"),
                parseNumber(query, "term"),
                parseNumber(query, "revision")))
        : Optional.empty();
  }

  private static long parseNumber(SortedMap<String, String> query, String name) {
    String text = query.getOrDefault(name, "0");
    try {
      long number = Long.parseLong(text);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(name + " must be a non-negative integer");
  }
}
