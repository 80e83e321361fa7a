package org.personalcontainers.manager.cluster.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes.Phase;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.planner.MaintenancePlanner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.storage.backup.BackupService;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Takes a rolling reboot or upgrade from phase to phase. Only one of them runs at a time. */
public final class MaintenanceHandler implements OperationHandler<MaintainNodes> {
  /** After a node has returned, the cluster must stay healthy for this long. */
  private static final Duration STABLE_TIME = Duration.ofSeconds(15);

  private final ApiContext context;
  private final MaintenanceService service;
  private final LongFunction<StoreResult> migration;
  private volatile Optional<LastWait> lastWait = Optional.empty();

  /** What a phase has last waited for, and when. */
  private record LastWait(RunningOperation running, String event) {}

  public MaintenanceHandler(MaintenanceService service, LongFunction<StoreResult> migration) {
    this.context = service.context();
    this.service = service;
    this.migration = migration;
  }

  @Override
  public Class<MaintainNodes> type() {
    return MaintainNodes.class;
  }

  @Override
  public Wait advance(RunningOperation running, MaintainNodes task) throws InterruptedException {
    PlanningInput input = context.lastPass().input();
    // Observations from before the phase could make it look complete.
    if (!input.ledger().operations().all().contains(running.operation())) {
      return Wait.WORK;
    }
    MaintenancePlanner phase = new MaintenancePlanner(input, running.operation(), task);
    if (!input.spec().nodes().containsKey(task.node())) {
      nextNode(running, phase, task);
      return Wait.WORK;
    }
    Optional<String> awaited = phase.awaited();
    if (awaited.isEmpty() && (task.phase() == Phase.CHECK || task.phase() == Phase.HEAL)) {
      awaited =
          service.problems().stream()
              .filter(it -> !task.accepted().contains(MaintenanceService.acceptance(it)))
              .findFirst()
              .map(it -> "the cluster to be healthy (" + it.code() + ")");
    }
    if (awaited.isPresent()) {
      lastWait = Optional.of(new LastWait(running, awaited.get()));
    } else if (task.phase() != Phase.HEAL || isStable(running)) {
      complete(running, phase, task);
    }
    return phase.isLengthy() ? Wait.LENGTHY_WORK : Wait.WORK;
  }

  /** A later wait is from an earlier term of this leader. */
  private Optional<LastWait> lastWait(RunningOperation running) {
    return lastWait.filter(it ->
        it.running().operation().equals(running.operation())
            && it.running().elapsed().compareTo(running.elapsed()) <= 0);
  }

  private boolean isStable(RunningOperation running) {
    Duration since = lastWait(running).map(it -> it.running().elapsed()).orElse(Duration.ZERO);
    return running.elapsed().minus(since).compareTo(STABLE_TIME) > 0;
  }

  @Override
  public void fail(RunningOperation running, MaintainNodes task, String cause)
      throws InterruptedException {
    running.finish(
        Operation.State.FAILED,
        lastWait(running).map(it -> "timed out waiting for " + it.event()).orElse(cause));
  }

  private void complete(RunningOperation running, MaintenancePlanner phase, MaintainNodes task)
      throws InterruptedException {
    boolean onlyReboots = task.work() == MaintainNodes.Work.REBOOT;
    switch (task.phase()) {
      case DOWNLOAD -> {
        MaintainNodes next =
            task.work().upgradesProduct() ? task.withVersion(result(phase).available()) : task;
        if (onlyReboots || result(phase).packages() > 0 || result(phase).rebootRequired()) {
          enter(running, phase, next, Phase.CHECK);
        } else {
          nextNode(running, phase, next);
        }
      }
      case CHECK -> enter(running, phase, task, Phase.DRAIN);
      case DRAIN -> enter(running, phase, task, onlyReboots ? Phase.REBOOT : Phase.INSTALL);
      case INSTALL ->
          enter(running, phase, task, result(phase).rebootRequired() ? Phase.REBOOT : Phase.VERIFY);
      case REBOOT -> enter(running, phase, task, Phase.VERIFY);
      case VERIFY -> enter(running, phase, task, Phase.HEAL);
      case HEAL -> nextNode(running, phase, task);
      case MIGRATE -> migrate(running, phase);
    }
  }

  private static PendingUpdates result(MaintenancePlanner phase) {
    return JobResults.UPDATES.decode(
        ((JobStatus.Succeeded) phase.jobStatus().orElseThrow()).result());
  }

  private void nextNode(RunningOperation running, MaintenancePlanner phase, MaintainNodes task)
      throws InterruptedException {
    int next = task.position().index() + 1;
    if (next < task.nodes().size()) {
      running.enter(task.at(MaintainNodes.Position.startOf(next)));
    } else if (task.work().upgradesProduct()
        && task.phase() != Phase.MIGRATE
        && service.isMigrationPending()) {
      enter(running, phase, task, Phase.MIGRATE);
    } else {
      running.finish(
          Operation.State.SUCCEEDED,
          switch (task.work()) {
            case REBOOT -> "rebooted " + NameListFormatter.format(task.nodes());
            case UPGRADE_OS -> "the OS packages are up to date";
            case UPGRADE, UPGRADE_ALL ->
                "version " + task.version().orElse("unknown") + " is installed";
          });
    }
  }

  private static List<BackupAction> backups(ClusterState state) {
    return BackupRecords.targets(state.stacks()).stream()
        .filter(_ -> state.spec().backup().isPresent() && !state.spec().isPaused())
        .<BackupAction>map(
            target -> new BackupAction.BackUp(target, BackupAction.Reason.MANUAL, Optional.empty()))
        .toList();
  }

  /** Workers count too, because they can become managers. */
  private void migrate(RunningOperation running, MaintenancePlanner phase)
      throws InterruptedException {
    PlanningInput input = phase.input();
    var reports =
        context.agents().sendToAll(input, AgentEndpoints.GET_HEALTH.call(), AgentConnector.TIMEOUT);
    List<NodeName> outdated =
        Stream.concat(input.spec().nodes().keySet().stream(), input.raftMembers().stream())
            .distinct()
            .filter(node ->
                Optional.ofNullable(reports.get(node))
                    .flatMap(it ->
                        input.raftMembers().contains(node)
                            ? it.manager().map(ManagerHealth::version)
                            : Optional.of(it.version()))
                    .filter(BuildVersion.NUMBER::equals)
                    .isEmpty())
            .toList();
    BackupRecords.Results results = new BackupRecords(context.cluster().documents()).results();
    Instant start = phase.operation().startedAt().orElseThrow();
    String error;
    if (!outdated.isEmpty()) {
      error =
          "version %s does not run on %s"
              .formatted(BuildVersion.NUMBER, NameListFormatter.format(outdated));
    } else if (backups(context.state()).stream()
        .anyMatch(backup ->
            results.of(backup).success().filter(it -> it.at().isAfter(start)).isEmpty())) {
      error = "a backup has failed; see: pcctl backup ls";
    } else if (!context.state().ledger().operations().isRunning(phase.operation().id())) {
      return;
    } else {
      StoreResult result = migration.apply(context.lastPass().term());
      if (result instanceof StoreResult.Committed) {
        nextNode(running, phase, phase.task());
        return;
      }
      error = result.describe();
    }
    if (isStable(running)) {
      running.finish(Operation.State.FAILED, "the cluster state was not migrated: " + error);
    }
  }

  private void enter(
      RunningOperation running, MaintenancePlanner phase, MaintainNodes task, Phase next)
      throws InterruptedException {
    running.enter(
        task.at(next, phase.bootId()),
        state ->
            new StateChangeRequest.Proposal.Accepted(
                BackupService.enqueue(
                    state,
                    next == Phase.MIGRATE ? backups(state) : List.of(),
                    running.operation().requestedBy(),
                    context.clock().instant())));
  }
}
