package org.personalcontainers.core.operation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.VolumeName;

/** The running operations and the most recent finished ones, oldest first. */
public record Operations(List<Operation> all) {
  public static final Operations NONE = new Operations(List.of());

  private static final int MAX_FINISHED = 30;

  public Operations {
    all = List.copyOf(all);
  }

  public Optional<Operation> get(OperationId id) {
    return all.stream().filter(operation -> operation.id().equals(id)).findFirst();
  }

  public boolean isRunning(OperationId id) {
    return get(id).filter(Operation::isRunning).isPresent();
  }

  public List<Operation> running() {
    return all.stream().filter(Operation::isRunning).toList();
  }

  public Optional<Operation> runningOn(VolumeName volume) {
    return running().stream()
        .filter(operation -> operation.task().volume().equals(Optional.of(volume)))
        .findFirst();
  }

  /** Returns the task of the running recovery. */
  public Optional<OperationTask.RecoverCluster> recovery() {
    return running().stream()
        .map(Operation::task)
        .filter(OperationTask.RecoverCluster.class::isInstance)
        .map(OperationTask.RecoverCluster.class::cast)
        .findFirst();
  }

  /** Returns the running operation that prevents the task from starting. */
  public Optional<Operation> conflictWith(OperationTask task) {
    return task.volume()
        .flatMap(this::runningOn)
        .or(() -> latestLike(task).filter(Operation::isRunning));
  }

  /** Returns the newest operation of the same type on the same volume. */
  public Optional<Operation> latestLike(OperationTask task) {
    return all.reversed().stream()
        .filter(operation -> operation.task().getClass().equals(task.getClass()))
        .filter(operation -> operation.task().volume().equals(task.volume()))
        .findFirst();
  }

  /** Returns whether an approved deletion of the volume has stopped before it was complete. */
  public boolean isPartlyDeleted(VolumeName volume) {
    return all.reversed().stream()
        .filter(
            operation ->
                operation.approved()
                    && operation.task().equals(new OperationTask.DeleteVolume(volume)))
        .findFirst()
        .filter(operation -> operation.state() != Operation.State.SUCCEEDED)
        .isPresent();
  }

  public OperationId nextId() {
    return OperationId.of(all.isEmpty() ? 1 : all.getLast().id().number() + 1);
  }

  /** Adds a running operation with the next ID, and drops the oldest finished ones. */
  public Operations withStarted(OperationTask task, String requestedBy, long revision) {
    List<Operation> finished = all.stream().filter(operation -> !operation.isRunning()).toList();
    List<Operation> updated = new ArrayList<>(all);
    updated.removeAll(finished.subList(0, Math.max(0, finished.size() - MAX_FINISHED)));
    updated.add(
        new Operation(
            nextId(),
            task,
            Operation.State.RUNNING,
            requestedBy,
            Optional.empty(),
            revision,
            false,
            false,
            Optional.empty(),
            Optional.empty()));
    return new Operations(updated);
  }

  /** Replaces the operation that has the same ID. */
  public Operations with(Operation changed) {
    return new Operations(
        all.stream().map(old -> old.id().equals(changed.id()) ? changed : old).toList());
  }

  /** Sets the start and end times that are missing. */
  public Operations stamped(Instant now) {
    return new Operations(all.stream().map(operation -> operation.stamped(now)).toList());
  }
}
