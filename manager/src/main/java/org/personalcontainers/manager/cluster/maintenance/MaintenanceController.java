package org.personalcontainers.manager.cluster.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask.MaintainNodes;
import org.personalcontainers.core.operation.OperationTask.MaintainNodes.Phase;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.planner.MaintenancePlanner;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.storage.backup.BackupService;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Takes a rolling reboot or upgrade from phase to phase. Each change is one commit, so the next
 * leader continues.
 */
public final class MaintenanceController {
  /** The tests on real nodes shorten it. */
  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("personal-containers.maintenance-timeout", 900));

  private static final Duration LONG_TIMEOUT = Duration.ofHours(24);

  /** After a node has returned, the cluster must stay healthy for this long. */
  private static final Duration STABLE_TIME = Duration.ofSeconds(15);

  private final ApiContext context;
  private final MaintenanceService service;
  private final LongFunction<StoreResult> migration;

  private Optional<Operation> observed = Optional.empty();
  private Instant phaseStart = Instant.MIN;
  private Instant lastActivity = Instant.MIN;
  private Instant lastWait = Instant.MIN;

  public MaintenanceController(MaintenanceService service, LongFunction<StoreResult> migration) {
    this.context = service.context();
    this.service = service;
    this.migration = migration;
  }

  /** Returns whether an operation is running. */
  public boolean runPass() throws InterruptedException {
    PlanningInput input = context.cluster().lastPass().map(ReconcilePass::input).orElse(null);
    if (input != null) {
      for (Operation operation : input.ledger().operations().running()) {
        if (operation.task() instanceof MaintainNodes task) {
          check(new MaintenancePlanner(input, operation, task));
          return true;
        }
      }
    }
    observed = Optional.empty();
    return false;
  }

  private void check(MaintenancePlanner phase) throws InterruptedException {
    Instant now = context.clock().instant();
    MaintainNodes task = phase.task();
    if (!observed.equals(Optional.of(phase.operation()))) {
      observed = Optional.of(phase.operation());
      phaseStart = now;
      lastActivity = now;
      lastWait = now;
    }
    if (!phase.input().spec().nodes().containsKey(task.node())) {
      nextNode(phase, task);
      return;
    }
    Optional<String> awaited = phase.awaited();
    if (awaited.isEmpty() && (task.phase() == Phase.CHECK || task.phase() == Phase.HEAL)) {
      awaited =
          service.problems().stream()
              .filter(it -> !task.accepted().contains(it.code().name()))
              .findFirst()
              .map(it -> "the cluster to be healthy (" + it.code() + ")");
    }
    if (phase.isLengthy()) {
      lastActivity = now;
    }
    if (awaited.isPresent()) {
      lastWait = now;
      if (now.isAfter(lastActivity.plus(TIMEOUT)) || now.isAfter(phaseStart.plus(LONG_TIMEOUT))) {
        finish(phase, Operation.State.FAILED, "timed out waiting for " + awaited.get());
      }
    } else if (task.phase() != Phase.HEAL || now.isAfter(lastWait.plus(STABLE_TIME))) {
      advance(phase, task);
    }
  }

  private void advance(MaintenancePlanner phase, MaintainNodes task) throws InterruptedException {
    boolean onlyReboots = task.work() == MaintainNodes.Work.REBOOT;
    switch (task.phase()) {
      case DOWNLOAD -> {
        MaintainNodes next =
            task.work().upgradesProduct() ? task.withVersion(result(phase).available()) : task;
        if (onlyReboots || result(phase).packages() > 0 || result(phase).rebootRequired()) {
          enter(phase, next, Phase.CHECK);
        } else {
          nextNode(phase, next);
        }
      }
      case CHECK -> enter(phase, task, Phase.DRAIN);
      case DRAIN -> enter(phase, task, onlyReboots ? Phase.REBOOT : Phase.INSTALL);
      case INSTALL ->
          enter(phase, task, result(phase).rebootRequired() ? Phase.REBOOT : Phase.VERIFY);
      case REBOOT -> enter(phase, task, Phase.VERIFY);
      case VERIFY -> enter(phase, task, Phase.HEAL);
      case HEAL -> nextNode(phase, task);
      case MIGRATE -> migrate(phase);
    }
  }

  private static PendingUpdates result(MaintenancePlanner phase) {
    return PendingUpdates.decode(((JobStatus.Succeeded) phase.jobStatus().orElseThrow()).result());
  }

  private void nextNode(MaintenancePlanner phase, MaintainNodes task) throws InterruptedException {
    int next = task.position().index() + 1;
    if (next < task.nodes().size()) {
      commit(phase, state -> with(state, phase, task.at(MaintainNodes.Position.startOf(next))));
    } else if (task.work().upgradesProduct()
        && task.phase() != Phase.MIGRATE
        && service.isMigrationPending()) {
      enter(phase, task, Phase.MIGRATE);
    } else {
      finish(
          phase,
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
  private void migrate(MaintenancePlanner phase) throws InterruptedException {
    PlanningInput input = phase.input();
    var reports =
        context.agents().sendToAll(input, AgentEndpoints.GET_HEALTH.call(), AgentConnector.TIMEOUT);
    List<NodeName> outdated =
        Stream.concat(input.spec().nodes().keySet().stream(), input.raftMembers().stream())
            .distinct()
            .filter(
                node ->
                    Optional.ofNullable(reports.get(node))
                        .flatMap(
                            it ->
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
        .anyMatch(
            backup ->
                results.of(backup).success().filter(it -> it.at().isAfter(start)).isEmpty())) {
      error = "a backup has failed; see: pcctl backup ls";
    } else if (!context.state().ledger().operations().isRunning(phase.operation().id())) {
      return;
    } else {
      StoreResult result = migration.apply(context.lastPass().term());
      if (result instanceof StoreResult.Committed) {
        nextNode(phase, phase.task());
        return;
      }
      error = result.describe();
    }
    if (context.clock().instant().isAfter(lastActivity.plus(STABLE_TIME))) {
      finish(phase, Operation.State.FAILED, "the cluster state was not migrated: " + error);
    }
  }

  private void enter(MaintenancePlanner phase, MaintainNodes task, Phase next)
      throws InterruptedException {
    MaintainNodes moved =
        task.at(new MaintainNodes.Position(task.position().index(), next, phase.bootId()));
    // An operation that has started since the last pass must not lose its node.
    commit(
        phase,
        state ->
            next == Phase.DRAIN && state.ledger().operations().blocking().size() > 1
                ? state
                : BackupService.enqueue(
                    with(state, phase, moved),
                    next == Phase.MIGRATE ? backups(state) : List.of(),
                    phase.operation().requestedBy(),
                    context.clock().instant()));
  }

  private static ClusterState with(
      ClusterState state, MaintenancePlanner phase, MaintainNodes task) {
    return state.with(
        state.ledger().with(state.ledger().operations().with(phase.operation().withTask(task))));
  }

  private void finish(MaintenancePlanner phase, Operation.State result, String message)
      throws InterruptedException {
    commit(
        phase,
        state -> state.withFinished(phase.operation(), result, message, context.clock().instant()));
  }

  /**
   * Does nothing if the operation has changed since the pass, for example because it was canceled.
   */
  private void commit(MaintenancePlanner phase, UnaryOperator<ClusterState> change)
      throws InterruptedException {
    context.change(
        state ->
            new StateChangeRequest.Proposal.Accepted(
                state.ledger().operations().all().contains(phase.operation())
                    ? change.apply(state)
                    : state));
  }
}
