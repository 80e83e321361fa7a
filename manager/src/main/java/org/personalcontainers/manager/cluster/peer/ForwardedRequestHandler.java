package org.personalcontainers.manager.cluster.peer;

import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Handles requests that other managers forward for clients they have authenticated. */
@FunctionalInterface
public interface ForwardedRequestHandler {
  /** Can block for the duration of a long poll. */
  ServerResponse handle(ServerRequest request, Caller caller) throws InterruptedException;
}
