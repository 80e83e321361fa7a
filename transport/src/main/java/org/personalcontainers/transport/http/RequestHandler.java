package org.personalcontainers.transport.http;

import org.personalcontainers.transport.identity.KeyFingerprint;

/**
 * Handles requests, concurrently, on virtual threads. A handler can block but must limit the time
 * itself. It is interrupted when the server closes. Any other exception is a bug: the client gets
 * status 500, and the exception reaches the thread's uncaught exception handler.
 */
@FunctionalInterface
public interface RequestHandler {
  ServerResponse handle(ServerRequest request) throws InterruptedException;

  /**
   * Returns whether the headers of a request authenticate a peer that is not a member, which can
   * then send a body as large as a member's, and is evicted last. Called before the body is read;
   * must not block.
   */
  default boolean trusts(ServerRequest withoutBody) {
    return false;
  }

  /**
   * Returns whether the key of an ingress certificate is the current one. The limits per address
   * then apply to the clients in X-Forwarded-For. Must not block.
   */
  default boolean isProxy(KeyFingerprint key) {
    return false;
  }
}
