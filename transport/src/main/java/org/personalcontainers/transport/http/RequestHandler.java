package org.personalcontainers.transport.http;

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
}
