package org.personalcontainers.manager.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApprovalList;
import org.personalcontainers.core.api.ClusterInfo;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.EventList;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.NetworkList;
import org.personalcontainers.core.api.TimingTrace;
import org.personalcontainers.core.api.VolumeList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.step.StepTarget;
import org.personalcontainers.manager.reconciler.ClusterState;
import org.personalcontainers.manager.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Endpoints for status, approvals and events.
 *
 * @param self this manager's node
 */
record StatusEndpoints(ApiContext context, ReconcileTracer tracer, NodeName self) {
  static final String EVENTS_PATH = "/v1/events";

  private static final Duration MAX_WAIT = Duration.ofSeconds(25);

  /**
   * A blocked cluster is polled, because no notification arrives when a manager becomes reachable
   * again.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private static final JsonCodec<ClusterInfo> CLUSTER_INFO = JsonCodec.of(ClusterInfo.class);
  private static final JsonCodec<ClusterStatus> STATUS = JsonCodec.of(ClusterStatus.class);
  private static final JsonCodec<ApprovalList> APPROVAL_LIST = JsonCodec.of(ApprovalList.class);
  private static final JsonCodec<ApprovalList.Approval> APPROVAL =
      JsonCodec.of(ApprovalList.Approval.class);
  private static final JsonCodec<NetworkList> NETWORKS = JsonCodec.of(NetworkList.class);
  private static final JsonCodec<VolumeList> VOLUMES = JsonCodec.of(VolumeList.class);
  private static final JsonCodec<EventList> EVENTS = JsonCodec.of(EventList.class);
  private static final JsonCodec<TimingTrace> TRACE = JsonCodec.large(TimingTrace.class);

  List<Endpoint> all() {
    return List.of(
        Endpoint.get(
            "/v1/cluster",
            ClusterInfo.class,
            "Get the cluster's identity and leader",
            this::clusterInfo),
        Endpoint.get(
            "/v1/status",
            ClusterStatus.class,
            "Get the cluster status; `?hash=H&wait=S` waits up to S seconds (at most 25) until the"
                + " hash differs from H",
            this::status),
        Endpoint.get(
            "/v1/approvals", ApprovalList.class, "List pending approvals", this::approvals),
        Endpoint.post(
            "/v1/approvals/{id}",
            ApprovalList.Approval.class,
            "Approve one step; 409 if cluster.yml has changed since the approval was requested",
            this::approve),
        Endpoint.get(
            "/v1/networks", NetworkList.class, "List the networks in the spec", this::networks),
        Endpoint.get(
            "/v1/volumes",
            VolumeList.class,
            "List the volumes in the spec, with their bricks and mounts",
            this::volumes),
        Endpoint.get(
            EVENTS_PATH,
            EventList.class,
            "List events; `?after=N&wait=S` returns the events after N, waiting up to S seconds (at"
                + " most 25)",
            this::events),
        Endpoint.get(
            "/v1/trace",
            TimingTrace.class,
            "Get this manager's recent operations and steps with their durations",
            apiRequest -> ApiResponses.of(TRACE, tracer.trace())));
  }

  private ServerResponse clusterInfo(ApiRequest apiRequest) {
    ClusterState state = context.state();
    return ApiResponses.of(
        CLUSTER_INFO,
        new ClusterInfo(
            state.spec().cluster(),
            state.ledger().cluster(),
            state.epoch(),
            state.ledger().revision(),
            leader()));
  }

  private Optional<NodeName> leader() {
    return context.leader(self);
  }

  static Duration waitTimeout(ApiRequest apiRequest) {
    Duration requested = Duration.ofSeconds(Math.max(0, apiRequest.number("wait", 0)));
    return requested.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : requested;
  }

  private ServerResponse status(ApiRequest apiRequest) throws InterruptedException {
    String knownHash = apiRequest.query("hash").orElse("");
    long end = System.nanoTime() + waitTimeout(apiRequest).toNanos();
    while (true) {
      long changes = context.cluster().changes();
      ClusterStatus status =
          new StatusView(context.cluster(), self).of(context.snapshot(), leader());
      long left = end - System.nanoTime();
      if (!status.hash().equals(knownHash) || left <= 0) {
        return ApiResponses.of(STATUS, status);
      }
      long wait =
          status.state() == ClusterStatus.State.BLOCKED
              ? Math.min(left, POLL_INTERVAL.toNanos())
              : left;
      context.cluster().awaitChange(changes, Duration.ofNanos(wait));
    }
  }

  private ServerResponse approvals(ApiRequest apiRequest) {
    return ApiResponses.of(APPROVAL_LIST, new ApprovalList(pending().map(this::approval).toList()));
  }

  private Stream<Reason.NeedsApproval> pending() {
    return context.snapshot().plan().waiting().stream()
        .map(DeferredChange::reason)
        .filter(Reason.NeedsApproval.class::isInstance)
        .map(Reason.NeedsApproval.class::cast);
  }

  private ApprovalList.Approval approval(Reason.NeedsApproval requested) {
    boolean approved = context.state().ledger().approvals().contains(requested.approval());
    return approval(requested, approved ? ApprovalList.State.APPROVED : ApprovalList.State.PENDING);
  }

  private static ApprovalList.Approval approval(
      Reason.NeedsApproval requested, ApprovalList.State state) {
    Optional<NodeName> node =
        requested.step().target() instanceof StepTarget.OnNode(NodeName name)
            ? Optional.of(name)
            : Optional.empty();
    return new ApprovalList.Approval(
        requested.approval(), node, requested.step().description(), state);
  }

  private ServerResponse approve(ApiRequest apiRequest) throws InterruptedException {
    ApprovalId id = approvalId(apiRequest);
    context.lastPass();
    Reason.NeedsApproval requested =
        pending()
            .filter(waiting -> waiting.approval().equals(id))
            .findFirst()
            .orElseThrow(
                () ->
                    ApiException.notFound(
                        "no pending approval \"" + id + "\"",
                        "approval IDs change whenever cluster.yml changes; to list them, run: pcctl"
                            + " cluster approvals"));
    context.change(state -> approved(state, requested));
    ApprovalList.Approval approved = approval(requested, ApprovalList.State.APPROVED);
    context.recordEvent(
        apiRequest,
        EventType.APPROVAL_GRANTED,
        EventSubject.Kind.APPROVAL.named(id),
        "approved: " + approved.text());
    return ApiResponses.of(APPROVAL, approved);
  }

  private static ApprovalId approvalId(ApiRequest apiRequest) {
    try {
      return new ApprovalId(apiRequest.pathParameter("id"));
    } catch (IllegalArgumentException invalid) {
      throw ApiException.badRequest(
          String.valueOf(invalid.getMessage()), "to list approvals, run: pcctl cluster approvals");
    }
  }

  /** An approval is valid for one spec revision only. */
  private static Proposal approved(ClusterState state, Reason.NeedsApproval requested) {
    ApprovalId currentId = ApprovalIds.idFor(requested.step(), state.ledger().revision());
    if (!currentId.equals(requested.approval())) {
      throw ApiException.conflict(
          "cluster.yml has changed since the approval was requested",
          "to list approvals, run: pcctl cluster approvals");
    }
    return new Proposal.Accepted(state.with(state.ledger().withApproval(currentId)), List.of());
  }

  private ServerResponse networks(ApiRequest apiRequest) {
    return ApiResponses.of(NETWORKS, new NetworkView(planningInput()).all());
  }

  private ServerResponse volumes(ApiRequest apiRequest) {
    return ApiResponses.of(VOLUMES, new VolumeView(planningInput()).all());
  }

  private PlanningInput planningInput() {
    return context.snapshot().input();
  }

  private ServerResponse events(ApiRequest apiRequest) throws InterruptedException {
    long after = apiRequest.number("after", 0);
    context.eventLog().await(after, waitTimeout(apiRequest));
    return ApiResponses.of(EVENTS, context.eventLog().list(after, _ -> true));
  }
}
