package org.personalcontainers.manager.storage.data;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.VolumeLocation;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.VerificationRecord;
import org.personalcontainers.manager.workload.stack.VolumePins;

/**
 * Ends the operations that have moved or deleted data. Their last change is to the stacks'
 * documents, which the planner cannot write. The operation ends in the same commit, so the next
 * leader can repeat an attempt.
 */
public record DataOperationHandler(ApiContext context) implements OperationHandler<DataTask> {
  @Override
  public Class<DataTask> type() {
    return DataTask.class;
  }

  @Override
  public Wait advance(RunningOperation running, DataTask task) throws InterruptedException {
    if (task.phase() == DataTask.Phase.COMMITTING) {
      running.commit(state -> commit(state, running.operation(), task));
    }
    return Wait.WORK;
  }

  /** Runs on the reconciler thread, and therefore must not throw. */
  private Proposal commit(ClusterState state, Operation operation, DataTask task) {
    try {
      return switch (task) {
        case DataTask.MoveData move -> switchStack(state, operation, move);
        case DataTask.ResolveCopies resolution -> resolved(state, operation, resolution);
        case DataTask.DeleteData deletion ->
            new Proposal.Accepted(
                finish(state, operation, Operation.State.SUCCEEDED, "the data was deleted"),
                forget(deletion));
      };
    } catch (RuntimeException e) {
      return new Proposal.Accepted(
          finish(state, operation, Operation.State.FAILED, String.valueOf(e.getMessage())));
    }
  }

  private Proposal resolved(ClusterState state, Operation operation, DataTask.ResolveCopies task) {
    String message =
        state.ledger().blockStoreBricks().stream()
            .map(brick -> brick.node() + ":" + task.saveDirectory(brick))
            .collect(
                Collectors.joining(
                    ", ", "the copies are equal again; the former shards are saved in ", ""));
    var documents = context.cluster().documents();
    VerificationRecord record =
        VerificationRecord.DOCUMENT.read(documents).with(task.name(), Optional.empty());
    return new Proposal.Accepted(
        finish(state, operation, Operation.State.SUCCEEDED, message),
        VerificationRecord.DOCUMENT.write(documents, record).stream().toList());
  }

  private Proposal switchStack(ClusterState state, Operation operation, DataTask.MoveData move) {
    VolumeLocation location =
        switch (move.target()) {
          case DataLocation.Block _ -> VolumeLocation.BLOCK;
          case DataLocation.Local local -> VolumeLocation.local(local.node());
          case DataLocation.Shared _ -> VolumeLocation.SHARED;
        };
    VolumeSwitch change =
        VolumeSwitch.of(
            context, state, move.stack(), move.name(), location, operation.requestedBy());
    StackData before = new StackData(state, StackRepository.of(context));
    if (!change.target().equals(move.target())
        || !before.users(move.source()).equals(List.of(move.stack()))
        || before.find(move.name()).stream()
            .anyMatch(use -> !before.location(use.mount()).equals(Optional.of(move.source())))) {
      throw ApiException.conflict("a stack was changed during the copy", "move the volume again");
    }
    String message =
        "stack %s now uses %s. The old files are kept; after checking the stack, delete them with: pcctl volume rm %s"
            .formatted(
                move.stack(),
                move.target().description(),
                move.source() instanceof DataLocation.Shared shared ? shared.path() : move.name());
    ClusterState next =
        finish(change.proposal().state(), operation, Operation.State.SUCCEEDED, message);
    if (move.node().isPresent()
        && move.target() instanceof DataLocation.Block(BlockVolumeName volume)
        && next.stacks().get(move.stack()) instanceof DesiredStack.Running) {
      OperationTask attach =
          new BlockVolumeTask.MoveBlockVolume(move.stack(), volume, move.node().get());
      next = next.withStarted(attach, operation.requestedBy(), context.clock().instant());
    }
    return new Proposal.Accepted(next, change.proposal().writes());
  }

  /** The record of a moved volume stays when its former copy is deleted. */
  private List<DocumentWrite> forget(DataTask.DeleteData deletion) {
    VolumePins pins = new VolumePins(context.cluster().documents());
    return pins.forget(
        pins.entries().stream()
            .filter(entry -> deletion.locations().stream().anyMatch(data -> isAt(entry, data)))
            .map(VolumePins.Entry::volume)
            .collect(Collectors.toSet()));
  }

  private static boolean isAt(VolumePins.Entry entry, DataLocation data) {
    return switch (data) {
      case DataLocation.Block(var name) ->
          entry.kind() == StorageKind.BLOCK && entry.volume().equals(name.value());
      case DataLocation.Local(String name, NodeName node) ->
          entry.node().equals(Optional.of(node)) && entry.volume().equals(name);
      case DataLocation.Shared(_, HostPath path) ->
          entry.kind() == StorageKind.SHARED
              && entry.volume().equals(VolumeMount.nameOf(entry.stack(), path));
    };
  }

  private ClusterState finish(
      ClusterState state, Operation operation, Operation.State result, String message) {
    return state.withFinished(operation, result, message, context.clock().instant());
  }
}
