package org.personalcontainers.manager.control.operation;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;

/** Starts, cancels and retries operations for API requests. All changes support a dry run. */
public record OperationService(ApiContext context) {
  /** Starts an operation. Returns 409 if another one is running in its scope. */
  public OperationList.Item start(RequestContext request, OperationTask task)
      throws InterruptedException {
    return start(request, _ -> task);
  }

  /**
   * Starts an operation.
   *
   * @param prepare builds the task from the state at commit time, or throws {@link ApiException}
   */
  public OperationList.Item start(
      RequestContext request, Function<ClusterState, OperationTask> prepare)
      throws InterruptedException {
    return commit(
        request,
        EventType.OPERATION_STARTED,
        state -> {
          OperationTask task = prepare.apply(state);
          ClusterState released = withoutHolds(state, task);
          checkNoConflict(released, task.scope());
          return released
              .ledger()
              .operations()
              .withStarted(task, request.actor(), state.ledger().revision());
        },
        operations -> operations.all().getLast());
  }

  /** A volume stays prepared for some time after a copy. That must not delay its deletion. */
  private ClusterState withoutHolds(ClusterState state, OperationTask task) {
    ClusterState result = state;
    for (Operation operation : state.ledger().operations().running()) {
      if (task instanceof DataTask.DeleteData deletion
          && operation.task() instanceof BlockVolumeTask.PrepareVolume hold
          && deletion.locations().contains(new DataLocation.Block(hold.name()))) {
        result =
            result.withFinished(
                operation,
                Operation.State.SUCCEEDED,
                "the volume is being deleted",
                context.clock().instant());
      }
    }
    return result;
  }

  /** Throws if a running operation overlaps the scope. */
  public static void checkNoConflict(ClusterState state, OperationScope scope) {
    Operation other = state.ledger().operations().conflictWith(scope).orElse(null);
    if (other != null) {
      throw ApiException.conflict(
          "operation %s (%s) is still running".formatted(other.id(), other.task().description()),
          "to follow it, run: pcctl operation show " + other.id() + " --watch");
    }
  }

  public OperationList.Item cancel(RequestContext request, OperationId id)
      throws InterruptedException {
    return commit(
        request,
        EventType.OPERATION_CANCELED,
        state -> {
          Ledger ledger = state.ledger();
          Operation operation = find(ledger.operations(), id);
          if (!operation.isRunning()) {
            throw ApiException.conflict(
                "operation " + id + " has already finished",
                "to see its result, run: pcctl operation show " + id);
          }
          if (!ledger.canCancel(operation.task())) {
            throw ApiException.conflict(
                "operation %s (%s) cannot be canceled, because it cannot stop safely at this point"
                    .formatted(id, operation.task().description()),
                "to see what it is waiting for, run: pcctl operation show " + id);
          }
          Optional<String> message = Optional.of("canceled by " + request.actor());
          return ledger
              .operations()
              .with(operation.finished(Operation.State.CANCELED, message, ledger.revision()));
        },
        operations -> find(operations, id));
  }

  /** Allows the planner to start a new operation in place of a failed or canceled one. */
  public OperationList.Item retry(RequestContext request, OperationId id)
      throws InterruptedException {
    return commit(
        request,
        EventType.OPERATION_RETRIED,
        state -> {
          Operations operations = state.ledger().operations();
          Operation operation = find(operations, id);
          Operation latest = operations.latestLike(operation.task()).orElseThrow();
          if (latest.isRunning() || latest.state() == Operation.State.SUCCEEDED) {
            throw ApiException.conflict(
                "nothing to retry: operation %s (%s) %s"
                    .formatted(
                        latest.id(),
                        latest.task().description(),
                        latest.isRunning() ? "is running" : "has succeeded"),
                "to list operations, run: pcctl operation ls");
          }
          if (latest.task() instanceof MaintenanceTask.MaintainNodes task) {
            if (!latest.id().equals(id)) {
              throw ApiException.conflict(
                  "a later operation has replaced operation " + id,
                  "to resume that one, run: pcctl operation retry " + latest.id());
            }
            checkNoConflict(state, task.scope());
            return operations
                .with(latest.withRetry())
                .withStarted(
                    task.at(
                        MaintenanceTask.MaintainNodes.Position.startOf(task.position().index())),
                    request.actor(),
                    state.ledger().revision());
          }
          boolean resumable =
              latest.task() instanceof VolumeTask.ReplicateVolume task
                  && state.ledger().unfinishedReplication(task.name()).isPresent();
          if (!latest.requestedBy().equals(Operation.SPEC) && !resumable) {
            throw ApiException.conflict(
                "operation %s (%s) was started by a command"
                    .formatted(latest.id(), latest.task().description()),
                "run that command again");
          }
          return operations.with(latest.withRetry());
        },
        operations -> find(operations, id));
  }

  public OperationList list() {
    return new OperationList(view().all());
  }

  public OperationList.Item get(OperationId id) {
    OperationView view = view();
    return view.of(find(view.ledger().operations(), id));
  }

  private OperationView view() {
    return new OperationView(context.state().ledger(), context.snapshot().plan());
  }

  private static Operation find(Operations operations, OperationId id) {
    return operations
        .get(id)
        .orElseThrow(() ->
            ApiException.notFound(
                "no operation " + id, "to list operations, run: pcctl operation ls"));
  }

  private OperationList.Item commit(
      RequestContext request,
      EventType event,
      Function<ClusterState, Operations> change,
      Function<Operations, Operation> result)
      throws InterruptedException {
    AtomicReference<Ledger> changed = new AtomicReference<>();
    StateChangeRequest proposal =
        state -> {
          Ledger ledger =
              state.ledger().with(change.apply(state).stamped(context.clock().instant()));
          changed.set(ledger);
          return new Proposal.Accepted(state.with(ledger));
        };
    boolean apply = !request.isDryRun();
    if (apply) {
      context.change(proposal);
    } else {
      proposal.apply(context.state());
    }
    Ledger ledger = Objects.requireNonNull(changed.get());
    Operation operation = result.apply(ledger.operations());
    if (apply) {
      context.recordEvent(
          request,
          event,
          EventSubject.Kind.OPERATION.named(operation.id()),
          event.code().substring("operation-".length()) + ": " + operation.task().description());
    }
    return new OperationView(ledger, new Plan(List.of(), List.of())).of(operation);
  }
}
