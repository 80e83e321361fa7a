package org.personalcontainers.agent.server;

import java.util.Optional;
import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Passes a request to the delegate only if it carries the current leader's fence. A fence with an
 * older spec revision is accepted if epoch and term match; otherwise frequent spec changes could
 * block the leader's requests forever.
 */
public record FenceCheckFilter(FenceStore fenceStore, RequestHandler delegate)
    implements RequestHandler {
  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    try {
      Optional<Fence> fence = ObserveRequest.parse(request).fence();
      if (fence.isEmpty()) {
        return ServerResponse.error(
            ErrorCode.BAD_REQUEST, "this request requires the leader's fence");
      }
      return switch (fenceStore.check(fence.get())) {
        case FenceStore.Accepted accepted -> delegate.handle(request);
        case FenceStore.Superseded(var highest) when fence.get().hasSameLeader(highest) ->
            delegate.handle(request);
        case FenceStore.Superseded superseded ->
            ServerResponse.error(ErrorCode.CONFLICT, superseded.message());
        case FenceStore.Unavailable(String problem) ->
            ServerResponse.error(ErrorCode.UNAVAILABLE, problem);
      };
    } catch (IllegalArgumentException e) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, String.valueOf(e.getMessage()));
    }
  }
}
