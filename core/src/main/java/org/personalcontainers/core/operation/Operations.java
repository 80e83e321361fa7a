package org.personalcontainers.core.operation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.VolumeName;

/**
 * The {@link #unfinished} operations, on which decisions depend, and a limited history of the
 * others for display. The oldest is first.
 */
public record Operations(List<Operation> all) {
  public static final Operations NONE = new Operations(List.of());

  private static final int MAX_HISTORY = 30;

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

  /** Returns the running operations that a drain waits for. */
  public List<Operation> blocking() {
    return running().stream().filter(it -> OperationExclusion.delaysDrain(it.task())).toList();
  }

  /** Returns the tasks of one type that are running. */
  public <T extends OperationTask> List<T> running(Class<T> type) {
    return running().stream()
        .map(Operation::task)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /**
   * Returns the running operations, and the failed and canceled ones whose work no later operation
   * has taken over. They are never dropped. There are at most two for each type and scope.
   */
  public List<Operation> unfinished() {
    return all.stream()
        .filter(operation -> operation.state() != Operation.State.SUCCEEDED)
        .filter(operation -> all.stream().noneMatch(later -> later.supersedes(operation)))
        .toList();
  }

  /** Returns the newest unfinished operation of the same type and scope. */
  public Optional<Operation> unfinishedLike(OperationTask task) {
    return unfinished().reversed().stream().filter(other -> other.task().isLike(task)).findFirst();
  }

  public Optional<Operation> runningOn(VolumeName volume) {
    return running().stream()
        .filter(operation -> operation.task().volume().equals(Optional.of(volume)))
        .findFirst();
  }

  /** Returns the running shutdown. All other operations are paused until it ends. */
  public Optional<Operation> shutdown() {
    return running().stream()
        .filter(it -> it.task() instanceof MaintenanceTask.ShutDown)
        .findFirst();
  }

  /** Returns the task of the running recovery. */
  public Optional<ClusterTask.RecoverCluster> recovery() {
    return running(ClusterTask.RecoverCluster.class).stream().findFirst();
  }

  /** Returns the running operation that prevents another one from starting in the scope. */
  public Optional<Operation> conflictWith(OperationScope scope) {
    return running().stream()
        .filter(operation -> OperationExclusion.occupies(operation.task(), scope))
        .findFirst();
  }

  /** Returns the running operation that prevents this one from entering the phase of its task. */
  public Optional<Operation> conflictWith(Operation operation) {
    return running().stream()
        .filter(other -> !other.id().equals(operation.id()))
        .filter(other -> OperationExclusion.waitsFor(operation.task(), other.task()))
        .findFirst();
  }

  /**
   * Returns whether the operation can enter the next phase. A repair can start while a node is
   * drained, and does not hold up the further phases of that node. The migration waits in its
   * phase.
   */
  public boolean allows(Operation operation, OperationTask next) {
    boolean begins =
        switch (operation.task()) {
          case WorkloadTask.Backup backup -> !backup.hasBegun();
          case MaintenanceTask.MaintainNodes task ->
              task.phase() == MaintenanceTask.MaintainNodes.Phase.CHECK;
          default -> false;
        };
    return !begins || conflictWith(operation.withTask(next)).isEmpty();
  }

  /** Returns the newest operation of the same type and scope, which may be in the history. */
  public Optional<Operation> latestLike(OperationTask task) {
    return all.reversed().stream().filter(operation -> operation.task().isLike(task)).findFirst();
  }

  /** Returns whether an approved deletion of the volume has stopped before it was complete. */
  public boolean isPartlyDeleted(VolumeName volume) {
    OperationTask deletion = new VolumeTask.DeleteVolume(volume);
    return unfinished().stream()
        .anyMatch(operation -> operation.approved() && operation.task().equals(deletion));
  }

  /** Returns the restore that has written only a part of the cluster's shared files. */
  public Optional<Operation> partialSharedFiles() {
    return unfinished().stream()
        .filter(it ->
            !it.isRunning()
                && it.task() instanceof WorkloadTask.Backup task
                && task.writes()
                && task.action().stack().isEmpty())
        .findFirst();
  }

  public OperationId nextId() {
    return OperationId.of(all.isEmpty() ? 1 : all.getLast().id().number() + 1);
  }

  /** Adds a running operation with the next ID, and drops the oldest of the history. */
  public Operations withStarted(OperationTask task, String requestedBy, long revision) {
    List<Operation> history = new ArrayList<>(all);
    history.removeAll(unfinished());
    List<Operation> updated = new ArrayList<>(all);
    updated.removeAll(history.subList(0, Math.max(0, history.size() - MAX_HISTORY)));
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
    return new Operations(updated).interruptedBy(updated.getLast());
  }

  /** Replaces the operation that has the same ID. */
  public Operations with(Operation changed) {
    return new Operations(
            all.stream().map(old -> old.id().equals(changed.id()) ? changed : old).toList())
        .interruptedBy(changed);
  }

  /** Returns the backups that must give way to the queue, in the same commit as their cause. */
  private Operations interruptedBy(Operation cause) {
    return new Operations(
        all.stream()
            .map(other ->
                cause.isRunning()
                        && other.isRunning()
                        && !other.id().equals(cause.id())
                        && other.task() instanceof WorkloadTask.Backup backup
                        && OperationExclusion.interrupts(cause.task(), backup)
                    ? other.withTask(new WorkloadTask.Backup(backup.action()))
                    : other)
            .toList());
  }

  /** Sets the start and end times that are missing. */
  public Operations stamped(Instant now) {
    return new Operations(all.stream().map(operation -> operation.stamped(now)).toList());
  }
}
