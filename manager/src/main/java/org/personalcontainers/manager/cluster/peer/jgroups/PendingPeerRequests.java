package org.personalcontainers.manager.cluster.peer.jgroups;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.personalcontainers.core.spec.NodeName;

/** A bounded set of requests that wait for a response. */
final class PendingPeerRequests {
  private static final int MAX_PENDING = 256;

  private final AtomicLong lastId = new AtomicLong();
  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();

  /** A pending request. Only its recipient can respond. */
  private record Pending(NodeName recipient, CompletableFuture<byte[]> response) {}

  /** Sends a request with the given ID. */
  @FunctionalInterface
  interface Sender {
    void send(long id) throws IOException;
  }

  byte[] request(NodeName member, Duration timeout, Sender sender) throws IOException {
    if (pending.size() >= MAX_PENDING) {
      throw new PeerRequestRejectedException(
          "too many pending requests to other managers (limit " + MAX_PENDING + ")");
    }
    long id = lastId.incrementAndGet();
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    pending.put(id, new Pending(member, response));
    try {
      sender.send(id);
      return await(member, response, timeout);
    } finally {
      pending.remove(id);
    }
  }

  private static byte[] await(NodeName member, CompletableFuture<byte[]> response, Duration timeout)
      throws IOException {
    try {
      return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException(
          "the manager on " + member + " did not respond within " + timeout.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof PeerRequestRejectedException rejected) {
        throw rejected;
      }
      throw new IOException("the manager on " + member + " disconnected before it responded", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the manager on " + member, e);
    }
  }

  void complete(NodeName from, long id, byte[] payload) {
    Pending request = pending.get(id);
    if (request != null && request.recipient().equals(from)) {
      request.response().complete(payload);
    }
  }

  void reject(NodeName from, long id) {
    Pending request = pending.get(id);
    if (request != null && request.recipient().equals(from)) {
      request
          .response()
          .completeExceptionally(
              new PeerRequestRejectedException(
                  "the manager on " + from + " is handling too many requests"));
    }
  }

  /** Fails all requests to a member that has left. */
  void onMemberLeft(NodeName member) {
    for (var request : pending.values()) {
      if (request.recipient().equals(member)) {
        request.response().completeExceptionally(new IOException("the member left the view"));
      }
    }
  }
}
