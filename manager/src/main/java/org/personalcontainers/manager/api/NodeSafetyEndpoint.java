package org.personalcontainers.manager.api;

import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.NodeSafety;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.cluster.node.NodeSafetyView;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.monitoring.status.StatusView;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;

/**
 * The endpoint that checks whether a node can be powered off.
 *
 * @param self this manager's node
 */
record NodeSafetyEndpoint(ApiContext context, NodeName self) {
  ApiRoute route() {
    return ApiRoute.of(ApiEndpoints.CHECK_NODE_SAFETY, this::check);
  }

  /** Uses only the leader's own observations, because cached ones may be outdated. */
  private NodeSafety check(ApiRequest request) {
    ClusterSnapshot snapshot = ClusterSnapshot.of(context.lastPass());
    ClusterStatus status =
        new StatusView(context.cluster(), self).of(snapshot, context.leader(self));
    return new NodeSafetyView(context, new StackTaskLookup(context))
        .of(request.path(ApiParameters.NODE), snapshot.input(), status.managers());
  }
}
