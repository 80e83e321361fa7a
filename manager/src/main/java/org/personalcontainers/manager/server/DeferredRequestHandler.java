package org.personalcontainers.manager.server;

import java.util.Optional;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.peer.ForwardedRequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Passes forwarded requests to a handler that is set later, and returns 503 until then. */
final class DeferredRequestHandler implements ForwardedRequestHandler {
  private volatile Optional<ForwardedRequestHandler> delegate = Optional.empty();

  void setDelegate(ForwardedRequestHandler handler) {
    delegate = Optional.of(handler);
  }

  @Override
  public ServerResponse handle(ServerRequest request, Caller caller) throws InterruptedException {
    return delegate.isPresent()
        ? delegate.get().handle(request, caller)
        : ServerResponse.error(
            ErrorCode.UNAVAILABLE,
            "the manager that received the forwarded request is still starting");
  }
}
