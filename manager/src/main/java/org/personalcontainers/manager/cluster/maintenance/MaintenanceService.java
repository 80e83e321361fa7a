package org.personalcontainers.manager.cluster.maintenance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.node.DrainCheck;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.store.StateSchema;
import org.personalcontainers.manager.store.history.NodeYamlEditor;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Starts maintenance operations on the leader. */
public record MaintenanceService(ApiContext context, NodeName self, FindingSource health) {
  /**
   * An unfinished upgrade causes these, and another upgrade resolves them. A drain can fail a job.
   */
  private static final List<FindingCode> IGNORED =
      List.of(FindingCode.MIXED_VERSIONS, FindingCode.OPERATION_FAILED, FindingCode.JOB_FAILED);

  /**
   * Maintenance can make none of these worse. The heal fix can even need an update, because a
   * mirror keeps only the newest source of GlusterFS.
   */
  private static final List<FindingCode> HARMLESS =
      List.of(
          FindingCode.FAILOVER_NOT_READY,
          FindingCode.HEAL_FIX_MISSING,
          FindingCode.MAINTENANCE_WINDOW_MISSED,
          FindingCode.SHARE_UNAVAILABLE,
          FindingCode.SOURCE_POLL_FAILED,
          FindingCode.SOURCE_NOT_DEPLOYED);

  /** Checks the health of the cluster. */
  @FunctionalInterface
  public interface FindingSource {
    List<Finding> findings() throws InterruptedException;

    static FindingSource of(Supplier<Optional<HealthMonitor>> health) {
      return () -> {
        HealthMonitor monitor =
            health
                .get()
                .orElseThrow(() -> ApiException.noLeader("the manager is starting", "try again"));
        return monitor.report(monitor.snapshot()).findings();
      };
    }
  }

  public MaintenanceStatus status() {
    MaintenanceSpec settings = context.state().spec().maintenanceOrDefault();
    return new MaintenanceStatus(
        settings,
        settings.next(context.clock().instant()),
        context
            .agents()
            .sendToAll(
                context.lastPass().input(),
                AgentEndpoints.GET_UPDATES.call(),
                Duration.ofSeconds(8)),
        isMigrationPending());
  }

  boolean isMigrationPending() {
    return StateSchema.CURRENT.isNewerThan(context.cluster().documents());
  }

  public ApplySpecResult configure(RequestContext request, MaintenanceSpec settings)
      throws InterruptedException {
    ClusterState state = context.state();
    String yaml =
        NodeYamlEditor.withSections(
            context.history().yaml(state), state.spec().toBuilder().maintenance(settings).build());
    return new SpecUpdater(context)
        .applySpec(
            new SpecUpdater.SpecUpdate(state.ledger().revision(), yaml, "maintenance"),
            request,
            EventType.SPEC_CHANGED,
            EventSubject.CLUSTER);
  }

  private Stream<Finding> warnings() throws InterruptedException {
    return health.findings().stream()
        .filter(it -> it.severity() != Severity.INFO && !HARMLESS.contains(it.code()));
  }

  /** Returns the findings that prevent maintenance. */
  List<Finding> problems() throws InterruptedException {
    return warnings().filter(it -> !IGNORED.contains(it.code())).toList();
  }

  /** Accepting a finding does not accept the same problem of another stack or node. */
  static String acceptance(Finding finding) {
    return finding.code() + " " + finding.subject();
  }

  /**
   * Returns why unattended work cannot start: an operation is running, or the cluster is not
   * healthy.
   */
  Optional<String> obstacle() throws InterruptedException {
    Operations operations = context.state().ledger().operations();
    if (!operations.blocking().isEmpty()) {
      Operation first = operations.blocking().getFirst();
      return Optional.of(
          "operation %s (%s) was running".formatted(first.id(), first.task().description()));
    }
    // The next window repeats an operation that failed before it touched a node, such as without
    // internet.
    List<EventSubject> repeated =
        operations.unfinished().stream()
            .filter(it ->
                it.task() instanceof MaintainNodes task
                    && task.phase().compareTo(MaintainNodes.Phase.DRAIN) < 0)
            .map(it -> EventSubject.Kind.OPERATION.named(it.id()))
            .toList();
    return warnings()
        .filter(it -> !repeated.contains(it.subject()))
        .findFirst()
        .map(it -> "the cluster reported %s for %s".formatted(it.code(), it.subject()));
  }

  public boolean isQuiet() {
    try {
      return obstacle().isEmpty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  public MaintenanceStatus.Started start(RequestContext request, MaintenanceStatus.Request options)
      throws InterruptedException {
    PlanningInput input = context.lastPass().input();
    List<NodeName> nodes =
        input.spec().nodes().keySet().stream()
            .filter(node -> options.node().orElse(node).equals(node))
            .sorted(Comparator.comparing(self::equals))
            .toList();
    if (nodes.isEmpty()) {
      throw ApiException.notFound(
          "node \"" + options.node().orElseThrow() + "\" not found",
          "to list nodes, run: pcctl node ls");
    }
    OperationService.checkNoConflict(context.state(), new OperationScope.OfEachNode());
    List<Finding> problems = problems();
    if (!problems.isEmpty() && !options.force()) {
      throw ApiException.conflict(
          "the cluster is not healthy: " + problems.getFirst().message(),
          "fix what pcctl cluster status reports, or accept it with --force");
    }
    MaintainNodes task =
        new MaintainNodes(
            options.work(),
            options.version(),
            StateSchema.StoredVersion.of(context.cluster().documents()).version(),
            problems.stream().map(MaintenanceService::acceptance).distinct().toList(),
            nodes,
            MaintainNodes.Position.startOf(0));
    List<String> warnings =
        nodes.stream().flatMap(node -> warnings(input, node, task.work())).toList();
    return new MaintenanceStatus.Started(
        List.of(new OperationService(context).start(request, task)), warnings);
  }

  private Stream<String> warnings(PlanningInput input, NodeName node, MaintainNodes.Work work) {
    if (input.spec().nodes().values().stream()
        .noneMatch(
            other -> !other.name().equals(node) && other.availability() == Availability.ACTIVE)) {
      return Stream.of(
          work == MaintainNodes.Work.UPGRADE
              ? "pcctl and the web UI may be unavailable for a moment; the apps keep running"
              : "%s is the only active node, so all apps are down while it reboots or upgrades Docker"
                  .formatted(node));
    }
    return Stream.concat(
        Stream.of(node)
            .filter(input::isEssentialManager)
            .map(it ->
                "the cluster has no leader while "
                    + it
                    + " restarts, so a task that fails then is not replaced"),
        input.swarm().stream()
            .flatMap(swarm -> new DrainCheck(input.spec(), swarm, node).warnings(context).stream())
            .map(PlanResponse.Wait::text));
  }

  public MaintenanceStatus.Started rebalance(RequestContext request) throws InterruptedException {
    OperationService.checkNoConflict(context.state(), new OperationScope.OfEachNode());
    List<OperationTask> tasks = Rebalancer.load(context).plan(true);
    tasks.forEach(task -> OperationService.checkNoConflict(context.state(), task.scope()));
    List<OperationList.Item> started = new ArrayList<>();
    for (OperationTask task : tasks) {
      started.add(new OperationService(context).start(request, task));
    }
    return new MaintenanceStatus.Started(
        started,
        tasks.isEmpty()
            ? List.of()
            : List.of("a service with one task and a volume is interrupted while it moves"));
  }
}
