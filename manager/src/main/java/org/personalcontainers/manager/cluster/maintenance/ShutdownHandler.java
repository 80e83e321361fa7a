package org.personalcontainers.manager.cluster.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.api.cluster.ShutdownRequest;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.MaintenanceTask.ShutDown;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.planner.ShutdownPlanner;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;

/**
 * Starts a shutdown and takes it from phase to phase. It may run on a battery, so nothing refuses
 * it, and a phase that fails or exceeds its time limit is only recorded.
 */
public record ShutdownHandler(ApiContext context) implements OperationHandler<ShutDown> {
  private static final Duration KILL_LIMIT = Duration.ofSeconds(20);
  private static final Duration PHASE_LIMIT = Duration.ofSeconds(30);

  /** A shutdown that was without a leader for this long must not continue when one returns. */
  private static final Duration EXPIRY = Duration.ofMinutes(5);

  /** Returns the running shutdown if there is one. */
  public MaintenanceStatus.Started start(RequestContext request, ShutdownRequest options)
      throws InterruptedException {
    PlanningInput input = context.lastPass().input();
    SortedMap<NodeName, String> bootIds = ShutdownPlanner.bootIds(input);
    OperationService service = new OperationService(context);
    Operations operations = context.state().ledger().operations();
    Optional<Operation> running = operations.shutdown();
    if (Collections.disjoint(bootIds.keySet(), input.raftMembers())
        || running.flatMap(it -> new ShutdownPlanner(input, it).hasRestarted()).orElse(false)) {
      throw ApiException.noLeader(
          "the leader is still collecting the status of the nodes", "try again");
    }
    if (running.isPresent()) {
      return new MaintenanceStatus.Started(List.of(service.get(running.get().id())), List.of());
    }
    List<String> warnings = new ArrayList<>();
    input.spec().nodes().keySet().stream()
        .filter(node -> !bootIds.containsKey(node))
        .forEach(node ->
            warnings.add(node + " does not respond; if it is running, power it off yourself"));
    operations
        .running()
        .forEach(it ->
            warnings.add(
                "operation %s (%s) is paused until the next start"
                    .formatted(it.id(), it.task().description())));
    input.statuses().values().stream()
        .filter(status -> status.jobs().stream().anyMatch(JobReport::disrupting))
        .forEach(status ->
            warnings.add(
                status.node()
                    + " may be installing packages, and powers off even if that has not finished; if you can, wait for its operation"));
    var task = new ShutDown(options.timeoutSeconds(), ShutDown.Phase.STOP, bootIds, List.of());
    return new MaintenanceStatus.Started(List.of(service.start(request, task)), warnings);
  }

  @Override
  public Class<ShutDown> type() {
    return ShutDown.class;
  }

  @Override
  public Wait advance(RunningOperation running, ShutDown task) throws InterruptedException {
    PlanningInput input = context.lastPass().input();
    ShutdownPlanner phase = new ShutdownPlanner(input, running.operation());
    Optional<Boolean> restarted = phase.hasRestarted();
    // Observations from before the phase could make it look complete.
    if (restarted.isEmpty() || !input.ledger().operations().all().contains(running.operation())) {
      return Wait.WORK;
    }
    SortedMap<NodeName, String> bootIds = new TreeMap<>(task.bootIds());
    bootIds.putAll(ShutdownPlanner.bootIds(input));
    Instant expiry =
        running
            .operation()
            .startedAt()
            .orElseThrow()
            .plus(EXPIRY)
            .plusSeconds(task.timeoutSeconds());
    Duration limit =
        task.phase() == ShutDown.Phase.STOP
            ? KILL_LIMIT.plusSeconds(task.timeoutSeconds())
            : PHASE_LIMIT;
    if (restarted.get() && task.isReversible()) {
      fail(
          running,
          task,
          "the nodes lost power or rebooted while "
              + phase.activity()
              + "; start the shutdown earlier");
    } else if (restarted.get()) {
      // Waits for all nodes, so that the first one does not get all block volumes.
      if (running.elapsed().compareTo(PHASE_LIMIT) < 0
          && !task.bootIds().keySet().stream()
              .allMatch(node -> input.member(node).filter(SwarmNode::isReady).isPresent())) {
        return Wait.WORK;
      }
      running.finish(
          Operation.State.SUCCEEDED,
          "the cluster has started again"
              + task.problems().stream().map("; "::concat).collect(Collectors.joining()));
    } else if (context.clock().instant().isAfter(expiry)) {
      fail(
          running,
          task,
          "timed out while " + phase.activity() + "; check the nodes with: pcctl cluster status");
    } else if (task.isReversible() && !bootIds.equals(task.bootIds())) {
      // A node has returned, or was too busy to respond at the start.
      running.enter(new ShutDown(task.timeoutSeconds(), task.phase(), bootIds, task.problems()));
    } else if (task.phase() != ShutDown.Phase.POWER_OFF
        && (phase.pending().isEmpty() || running.elapsed().compareTo(limit) > 0)) {
      running.enter(next(phase, task));
    }
    return Wait.WORK;
  }

  private static ShutDown next(ShutdownPlanner phase, ShutDown task) {
    List<String> problems = new ArrayList<>(task.problems());
    if (!phase.pending().isEmpty()) {
      problems.add(phase.activity() + " timed out on " + NameListFormatter.format(phase.pending()));
    }
    for (NodeName node : task.bootIds().keySet()) {
      if (phase.jobStatus(node).orElse(null) instanceof JobStatus.Failed(String message)) {
        problems.add(node + ": " + message);
      }
    }

    ShutDown.Phase next =
        switch (task.phase()) {
          case STOP -> ShutDown.Phase.DETACH;
          case DETACH -> ShutDown.Phase.UNMOUNT;
          case UNMOUNT, POWER_OFF -> ShutDown.Phase.POWER_OFF;
        };
    return new ShutDown(task.timeoutSeconds(), next, task.bootIds(), problems);
  }
}
