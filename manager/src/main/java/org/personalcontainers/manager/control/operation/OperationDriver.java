package org.personalcontainers.manager.control.operation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.manager.control.operation.OperationHandler.Wait;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;

/**
 * Runs all operations on the leader. The planner starts their steps and jobs. The driver lets their
 * handlers commit the next phase, and ends an operation that makes no progress. A stack or a node
 * is stopped only by a running operation, so it then starts again.
 */
public final class OperationDriver {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  /** A handler that was still running has not seen the last change. */
  private static final Duration BUSY_INTERVAL = Duration.ofMillis(200);

  private final ApiContext context;
  private final List<OperationHandler<?>> handlers;
  private final Executor executor;
  private final Consumer<String> log;
  private final Map<OperationId, ProgressDeadline> deadlines = new HashMap<>();
  private final Set<OperationId> busy = ConcurrentHashMap.newKeySet();
  private volatile String lastError = "";

  /**
   * Creates a driver.
   *
   * @param executor runs the handlers, so that one that waits for a node delays no other operation
   */
  public OperationDriver(
      ApiContext context,
      List<OperationHandler<?>> handlers,
      Executor executor,
      Consumer<String> log) {
    this.context = context;
    this.handlers = List.copyOf(handlers);
    this.executor = executor;
    this.log = log;
  }

  /** Runs a pass after each change, on its own thread. */
  public PeriodicTask start() {
    return new PeriodicTask("run operations", INTERVAL, log)
        .repeat(
            Duration.ZERO,
            Duration.ZERO,
            () -> {
              long changes = context.cluster().changes();
              Duration delay = busy.isEmpty() ? INTERVAL : BUSY_INTERVAL;
              runPass(Duration.ofNanos(System.nanoTime()));
              context.cluster().awaitChange(changes, deadlines.isEmpty() ? IDLE_INTERVAL : delay);
            });
  }

  /**
   * Does nothing unless this manager is the leader.
   *
   * @param now the time on a monotonic clock
   */
  public void runPass(Duration now) {
    List<Operation> running =
        context.cluster().lastPass().isEmpty()
            ? List.of()
            : active(context.state().ledger().operations());
    deadlines.values().removeIf(deadline -> running.stream().noneMatch(deadline::isFor));
    for (Operation operation : running) {
      ProgressDeadline deadline =
          deadlines.computeIfAbsent(operation.id(), _ -> new ProgressDeadline(operation, now));
      if (busy.add(operation.id())) {
        executor.execute(() -> runGuarded(operation, deadline, now));
      }
    }
  }

  private static List<Operation> active(Operations operations) {
    return operations.shutdown().map(List::of).orElseGet(operations::running);
  }

  private void runGuarded(Operation operation, ProgressDeadline deadline, Duration now) {
    try {
      RunningOperation running = new RunningOperation(context, operation, deadline.elapsed(now));
      Optional<OperationHandler<?>> handler =
          handlers.stream().filter(it -> it.type().isInstance(operation.task())).findFirst();
      run(handler.orElseGet(PlannerOnly::new), running, deadline, now);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      report(operation, e);
    } finally {
      busy.remove(operation.id());
    }
  }

  /** A handler that keeps throwing makes no progress either. */
  private <T extends OperationTask> void run(
      OperationHandler<T> handler,
      RunningOperation running,
      ProgressDeadline deadline,
      Duration now)
      throws InterruptedException {
    Operation operation = running.operation();
    T task = handler.type().cast(operation.task());
    Wait wait = Wait.WORK;
    Optional<String> error = Optional.empty();
    try {
      wait = handler.advance(running, task);
    } catch (RuntimeException e) {
      error = Optional.of(report(operation, e));
    }
    ReconcilePass pass = context.lastPass();
    OperationList.Item item = new OperationView(pass.state().ledger(), pass.plan()).of(operation);
    List<JobReport> jobs =
        pass.input().statuses().values().stream()
            .flatMap(node -> node.jobs().stream())
            .filter(job -> job.id().operation().equals(operation.id()))
            .toList();
    Optional<Duration> expired =
        deadline.check(
            List.of(item.progress(), jobs), item.needsApproval() ? Wait.TURN : wait, now);
    if (expired.isPresent()) {
      String cause =
          error
              .or(() -> item.waiting().stream().map(PlanResponse.Wait::text).findFirst())
              .orElse(item.phase());
      handler.fail(
          running,
          task,
          "no progress for %d minutes: %s".formatted(expired.get().toMinutes(), cause));
    }
  }

  private String report(Operation operation, RuntimeException failure) {
    String message = Objects.toString(failure.getMessage(), failure.toString());
    if (!message.equals(lastError)) {
      log.accept("cannot continue operation " + operation.id() + ": " + message);
    }
    lastError = message;
    return message;
  }

  /** Handles the operations whose planner derives every phase from the observations. */
  private static final class PlannerOnly implements OperationHandler<OperationTask> {
    @Override
    public Class<OperationTask> type() {
      return OperationTask.class;
    }

    @Override
    public Wait advance(RunningOperation running, OperationTask task) {
      return task instanceof BlockVolumeTask.MoveBlockVolume
              || task instanceof WorkloadTask.Rebalance
          ? Wait.WORK
          : Wait.LENGTHY_WORK;
    }

    /** One that cannot stop safely keeps waiting, and the status shows for what. */
    @Override
    public void fail(RunningOperation running, OperationTask task, String cause)
        throws InterruptedException {
      if (running.context().state().ledger().canCancel(task)) {
        running.finish(Operation.State.FAILED, cause);
      }
    }
  }
}
