package org.personalcontainers.manager.cluster.join;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.personalcontainers.core.api.NodeList;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;

/** A bounded list of the nodes that proved a join key but were not admitted automatically. */
final class PendingJoinRequests {
  private static final int MAX_REQUESTS = 64;
  private static final Duration EXPIRES_AFTER = Duration.ofMinutes(2);

  private final LongSupplier nanos;
  private final Map<KeyFingerprint, Request> requests = new LinkedHashMap<>();

  record Request(
      JoiningNode candidate,
      NodePublicKey key,
      NodeList.Cause cause,
      String reason,
      long since,
      long lastSeen) {}

  PendingJoinRequests(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized void put(
      JoiningNode candidate, NodePublicKey key, NodeList.Cause cause, String reason) {
    removeExpired();
    long now = nanos.getAsLong();
    Optional<Request> before = Optional.ofNullable(requests.get(key.fingerprint()));
    if (before.isPresent() || requests.size() < MAX_REQUESTS) {
      long since = before.map(Request::since).orElse(now);
      requests.put(key.fingerprint(), new Request(candidate, key, cause, reason, since, now));
    }
  }

  private void removeExpired() {
    long now = nanos.getAsLong();
    requests.values().removeIf(request -> now - request.lastSeen() > EXPIRES_AFTER.toNanos());
  }

  synchronized void remove(NodePublicKey key) {
    requests.remove(key.fingerprint());
  }

  synchronized List<Request> named(NodeName name) {
    removeExpired();
    return requests.values().stream()
        .filter(request -> request.candidate().name().equals(name))
        .toList();
  }

  synchronized List<NodeList.PendingNode> list() {
    removeExpired();
    List<NodeList.PendingNode> pending = new ArrayList<>();
    for (Request request : requests.values()) {
      pending.add(
          new NodeList.PendingNode(
              request.candidate().name(),
              request.candidate().address(),
              request.key().fingerprint().value(),
              request.cause(),
              request.reason(),
              Duration.ofNanos(nanos.getAsLong() - request.since()).toSeconds()));
    }
    return pending;
  }
}
