package org.personalcontainers.manager.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.cluster.ClusterInfo;
import org.personalcontainers.core.api.cluster.NetworkList;
import org.personalcontainers.core.api.cluster.NodeSafety;
import org.personalcontainers.core.api.control.ApprovalList;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StepTarget;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.cluster.node.NodeSafetyView;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcileTracer;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.monitoring.status.NetworkView;
import org.personalcontainers.manager.monitoring.status.StatusView;
import org.personalcontainers.manager.monitoring.status.VolumeListBuilder;
import org.personalcontainers.manager.monitoring.usage.UsageMonitor;
import org.personalcontainers.manager.storage.backup.BackupService;
import org.personalcontainers.manager.storage.heal.VolumeHealService;
import org.personalcontainers.manager.workload.stack.NamedVolumeView;
import org.personalcontainers.manager.workload.stack.StackTaskLookup;

/**
 * Endpoints for the status and the approvals.
 *
 * @param self this manager's node
 */
record StatusEndpoints(
    ApiContext context,
    Supplier<HealthMonitor> health,
    UsageMonitor usage,
    ReconcileTracer tracer,
    NodeName self) {

  private static final Duration MAX_WAIT = Duration.ofSeconds(25);
  private static final Duration APPROVAL_WAIT = Duration.ofSeconds(10);

  /**
   * A blocked cluster is polled, because no notification arrives when a manager becomes reachable
   * again.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ClusterApi.GET_CLUSTER, this::clusterInfo),
        ApiRoute.of(MonitoringApi.GET_STATUS, this::status),
        ApiRoute.of(MonitoringApi.GET_HEALTH, _ -> monitor().report(monitor().verifiedSnapshot())),
        ApiRoute.of(ControlApi.LIST_APPROVALS, this::approvals),
        ApiRoute.of(ControlApi.APPROVE, this::approve),
        ApiRoute.of(ClusterApi.LIST_NETWORKS, this::networks),
        ApiRoute.of(StorageApi.LIST_VOLUMES, this::volumes),
        ApiRoute.of(StorageApi.GET_VOLUME_STATUS, this::volumeStatus),
        ApiRoute.of(ControlApi.GET_TRACE, _ -> tracer.trace()),
        ApiRoute.of(ClusterApi.CHECK_NODE_SAFETY, this::nodeSafety));
  }

  private ClusterInfo clusterInfo(ApiRequest apiRequest) {
    ClusterState state = context.state();
    return new ClusterInfo(
        state.spec().cluster(),
        state.ledger().cluster(),
        state.epoch(),
        state.ledger().revision(),
        context.leader(self));
  }

  static Duration waitTimeout(ApiRequest apiRequest) {
    Duration requested = Duration.ofSeconds(apiRequest.query(ApiParameters.WAIT).orElse(0L));
    return requested.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : requested;
  }

  private ClusterStatus status(ApiRequest apiRequest) throws InterruptedException {
    String knownHash = apiRequest.query(ApiParameters.HASH).orElse("");
    boolean watching = apiRequest.query(ApiParameters.WAIT).isPresent();
    long end = System.nanoTime() + waitTimeout(apiRequest).toNanos();
    while (true) {
      long changes = context.cluster().changes();
      ClusterSnapshot snapshot = watching ? monitor().snapshot() : monitor().verifiedSnapshot();
      ClusterStatus status =
          new StatusView(context.cluster(), self).of(snapshot, context.leader(self));
      long left = end - System.nanoTime();
      if (!status.hash().equals(knownHash) || left <= 0) {
        return withHealth(status, snapshot, watching);
      }
      long wait =
          status.state() == ClusterStatus.State.BLOCKED
              ? Math.min(left, POLL_INTERVAL.toNanos())
              : left;
      context.cluster().awaitChange(changes, Duration.ofNanos(wait));
    }
  }

  /** A client that watches the status never waits for a measurement. */
  private ClusterStatus withHealth(ClusterStatus status, ClusterSnapshot snapshot, boolean watching)
      throws InterruptedException {
    Set<NodeName> reachable = snapshot.input().statuses().keySet();
    return watching
        ? status.withHealth(monitor().reportWithoutPolling(snapshot), usage.latest(reachable))
        : status.withDetails(
            monitor().report(snapshot),
            usage.recent(reachable),
            snapshot.input().spec().backup().map(_ -> new BackupService(context).status(false)));
  }

  private HealthMonitor monitor() {
    return health.get();
  }

  private ApprovalList approvals(ApiRequest apiRequest) {
    return new ApprovalList(pending(context.snapshot().plan()).map(this::approval).toList());
  }

  /** A step that needs an approval. */
  private record PendingStep(PlanSubject subject, ApprovalId approval, Step step) {}

  private static Stream<PendingStep> pending(Plan plan) {
    return plan.waiting().stream()
        .flatMap(item ->
            item.reason() instanceof Reason.NeedsApproval(ApprovalId id, Step step)
                ? Stream.of(new PendingStep(item.subject(), id, step))
                : Stream.empty());
  }

  private ApprovalList.Approval approval(PendingStep requested) {
    boolean approved = context.state().ledger().approvals().contains(requested.approval());
    return approval(requested, approved ? ApprovalList.State.APPROVED : ApprovalList.State.PENDING);
  }

  private static ApprovalList.Approval approval(PendingStep requested, ApprovalList.State state) {
    Optional<NodeName> node =
        requested.step().target() instanceof StepTarget.OnNode(NodeName name)
            ? Optional.of(name)
            : Optional.empty();
    return new ApprovalList.Approval(
        requested.approval(),
        requested.subject(),
        requested.step()
                instanceof WriteLedger(LedgerEntry.OperationApproved(OperationId operation, _))
            ? Optional.of(operation)
            : Optional.empty(),
        node,
        affectedNodes(requested.step()),
        requested.step().description(),
        requested.step().impact(),
        state,
        rebuiltNode(requested.step()));
  }

  private static Optional<NodeName> rebuiltNode(Step step) {
    return switch (step) {
      case GlusterdStep.RestorePeer restore -> Optional.of(restore.node());
      case WriteLedger(LedgerEntry.PeerReplaced peer) -> Optional.of(peer.node());
      case BrickStep.ReplaceBrick replace
          when replace.oldBrick().node().equals(replace.newBrick().node()) ->
          Optional.of(replace.newBrick().node());
      default -> Optional.empty();
    };
  }

  private static List<NodeName> affectedNodes(Step step) {
    if (step.target() instanceof StepTarget.OnNode(NodeName node)) {
      return List.of(node);
    }
    return switch (step) {
      case WriteLedger(LedgerEntry.SwarmMoved moved) -> List.of(moved.from(), moved.to());
      case WriteLedger(LedgerEntry.SwarmAbandoned abandoned) -> List.of(abandoned.to());
      case WriteLedger(LedgerEntry.PeerReplaced peer) -> List.of(peer.node());
      case WriteLedger(LedgerEntry.DirectoryReplaced directory) ->
          Stream.of(directory.lost().node(), directory.replacement().node()).distinct().toList();
      default -> List.of();
    };
  }

  private ApprovalList.Approval approve(ApiRequest apiRequest) throws InterruptedException {
    ApprovalId id = apiRequest.path(ApiParameters.APPROVAL);
    context.lastPass();
    PendingStep requested = awaitPending(id);
    if (apiRequest.isDryRun()) {
      return approval(requested);
    }
    context.change(state -> approved(state, requested));
    ApprovalList.Approval approved = approval(requested, ApprovalList.State.APPROVED);
    context.recordEvent(
        apiRequest,
        EventType.APPROVAL_GRANTED,
        EventSubject.Kind.APPROVAL.named(id),
        "approved: " + approved.text());
    return approved;
  }

  /**
   * A pass omits a step if it lacks a fact, such as the status of a volume while Gluster is busy.
   * An ID that was listed a moment ago therefore gets time to return.
   */
  private PendingStep awaitPending(ApprovalId id) throws InterruptedException {
    long end = System.nanoTime() + APPROVAL_WAIT.toNanos();
    while (true) {
      long changes = context.cluster().changes();
      Plan plan = context.snapshot().plan();
      Optional<PendingStep> step = pending(plan).filter(it -> it.approval().equals(id)).findFirst();
      if (step.isPresent()) {
        return step.get();
      }
      long left = end - System.nanoTime();
      if (plan.waiting().isEmpty() || left <= 0) {
        throw ApiException.notFound(
            "no pending approval \"" + id + "\"",
            "approval IDs change whenever cluster.yml changes; to list them, run: pcctl"
                + " cluster approvals");
      }
      context.cluster().awaitChange(changes, Duration.ofNanos(left));
    }
  }

  /** An approval is valid for one spec revision only. */
  private static Proposal approved(ClusterState state, PendingStep requested) {
    ApprovalId currentId = ApprovalIds.idFor(requested.step(), state.ledger().revision());
    if (!currentId.equals(requested.approval())) {
      throw ApiException.conflict(
          "cluster.yml has changed since the approval was requested",
          "to list approvals, run: pcctl cluster approvals");
    }
    return new Proposal.Accepted(state.with(state.ledger().withApproval(currentId)), List.of());
  }

  private NetworkList networks(ApiRequest apiRequest) {
    return new NetworkView(context.snapshot().input()).all();
  }

  private VolumeList volumes(ApiRequest apiRequest) {
    ClusterSnapshot snapshot = context.snapshot();
    PlanningInput input = snapshot.input();
    VolumeList shared =
        new VolumeListBuilder(input, monitor().reportWithoutPolling(snapshot).findings()).all();
    return apiRequest.query(ApiParameters.NAMED_VOLUMES).orElse(false)
        ? new VolumeList(shared.volumes(), new NamedVolumeView(context).all(input))
        : shared;
  }

  private VolumeStatusList volumeStatus(ApiRequest apiRequest) throws InterruptedException {
    ClusterSnapshot snapshot = monitor().verifiedSnapshot();
    Optional<VolumeName> name = apiRequest.query(ApiParameters.VOLUME);
    List<VolumeList.NamedVolume> named =
        apiRequest.query(ApiParameters.NAMED_VOLUMES).orElse(false)
                && name.filter(snapshot.input().spec().storage().volumes()::containsKey).isEmpty()
            ? new NamedVolumeView(context)
                .all(snapshot.input()).stream()
                    .filter(
                        volume -> name.stream().allMatch(it -> it.value().equals(volume.name())))
                    .toList()
            : List.of();
    if (named.isEmpty()) {
      name.ifPresent(volume -> VolumeHealService.requireInSpec(snapshot.input(), volume));
    }
    VolumeStatusList all = monitor().volumes(snapshot);
    return new VolumeStatusList(
        all.time(),
        all.volumes().stream()
            .filter(item -> name.stream().allMatch(item.volume().name()::equals))
            .toList(),
        snapshot.ageSeconds(),
        named);
  }

  /** Uses only the leader's own observations, because cached ones may be outdated. */
  private NodeSafety nodeSafety(ApiRequest request) {
    ClusterSnapshot snapshot = ClusterSnapshot.of(context.lastPass());
    ClusterStatus status =
        new StatusView(context.cluster(), self).of(snapshot, context.leader(self));
    return new NodeSafetyView(context, new StackTaskLookup(context))
        .of(request.path(ApiParameters.NODE), snapshot.input(), status.managers());
  }
}
