package org.personalcontainers.manager.server;

import java.util.function.Predicate;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.http.RateLimitFilter;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;

/**
 * Returns 403 to clients whose key has been revoked, including on connections opened before the
 * revocation.
 */
record RevocationFilter(Supplier<RevokedKeys> revokedKeys, RequestHandler next)
    implements RequestHandler {
  /**
   * Adds rate limiting for the network port, where unauthenticated clients can try enrollment codes
   * and passwords.
   */
  static RequestHandler withRateLimit(
      RateLimitFilter rateLimiter,
      Predicate<ServerRequest> exempt,
      Supplier<RevokedKeys> revokedKeys,
      RequestHandler next) {
    return rateLimiter.wrap(new RevocationFilter(revokedKeys, next), exempt);
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    return request.peer() instanceof RemotePeer.Certified peer
            && revokedKeys.get().contains(peer.fingerprint())
        ? ServerResponse.error(
            ErrorCode.FORBIDDEN,
            "your key has been revoked because this machine was removed or replaced")
        : next.handle(request);
  }
}
