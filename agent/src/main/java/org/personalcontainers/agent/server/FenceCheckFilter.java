package org.personalcontainers.agent.server;

import org.personalcontainers.agent.jobs.FenceStore;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Passes a request to a route only if it carries the current leader's fence. A fence with an older
 * spec revision is accepted if epoch and term match; otherwise frequent spec changes could block
 * the leader's requests forever.
 */
public record FenceCheckFilter(FenceStore fenceStore) {
  public AgentRoute wrap(AgentRoute route) {
    return new AgentRoute(route.endpoint(), request -> handle(request, route));
  }

  private ServerResponse handle(ServerRequest request, AgentRoute route)
      throws InterruptedException {
    Fence fence =
        ObserveRequest.fence(request)
            .orElseThrow(() -> new IllegalArgumentException("the leader's fence is missing"));
    return switch (fenceStore.check(fence)) {
      case FenceStore.Accepted _ -> route.handle(request);
      case FenceStore.Superseded(var highest) when fence.hasSameLeader(highest) ->
          route.handle(request);
      case FenceStore.Superseded superseded ->
          ServerResponse.error(ErrorCode.CONFLICT, superseded.message());
      case FenceStore.Unavailable(String problem) ->
          ServerResponse.error(ErrorCode.UNAVAILABLE, problem);
    };
  }
}
