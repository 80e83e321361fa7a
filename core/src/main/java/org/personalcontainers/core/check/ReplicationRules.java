package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.PlanInvariant.ID_MISMATCH;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;

/** Checks the steps that turn a local volume into a replicated one. */
record ReplicationRules(ValidationContext context, ViolationCollector violations) {
  void check(VolumeStep.ConvertDirectory step, NodeStatus status) {
    violations.requireKnown(status.volumes(), "volume list", step);
    if (!sourceDirectory(step.volume(), step.node()).equals(Optional.of(step.directory()))) {
      violations.add(
          PlanInvariant.NOT_IN_LEDGER, step, "the operator did not choose this directory");
    }
    if (!context.isCreated(step.volume(), step.directory())) {
      violations.add(ID_MISMATCH, step, "the directory was not observed with its marker");
    }
  }

  void check(WriteLedger step, LedgerEntry.DirectoryConverted entry) {
    Optional<HostPath> directory =
        sourceDirectory(entry.volume(), entry.node()).map(BrickLocation::path);
    boolean observed =
        context
            .status(entry.node())
            .flatMap(status -> ValidationContext.volume(status, entry.volume()))
            .filter(volume -> volume.id().equals(entry.id()) && volume.bricks().size() == 1)
            .map(volume -> volume.bricks().getFirst())
            .filter(brick ->
                context.isRecorded(entry.node(), brick.host())
                    && directory.equals(Optional.of(brick.path())))
            .isPresent();
    if (!observed) {
      violations.add(
          ID_MISMATCH, step, "the node does not report this volume with the chosen directory");
    }
  }

  void check(MountStep.UnmountDirectory step) {
    requireReplaced(step, step.volume(), step.directory());
  }

  /** No client may use the volume while containers write to its brick directly. */
  void check(MountStep.SwitchMount step, boolean isStarted) {
    requireReplaced(step, step.volume(), step.directory());
    if (!isStarted) {
      violations.add(PlanInvariant.INVALID_MOUNT, step, "the volume is not started");
    }
    MountStatus.Source volume = new MountStatus.Source.Volume(step.volume());
    task(step.volume())
        .map(VolumeTask.ReplicateVolume::source)
        .filter(source -> !source.equals(step.node()))
        .filter(source ->
            context
                .known(source, NodeStatus::mounts)
                .map(mounts -> mounts.get(step.mountPoint()))
                .filter(mount -> mount.source().equals(volume))
                .isEmpty())
        .ifPresent(source ->
            violations.add(
                PlanInvariant.INVALID_MOUNT,
                step,
                source + " may still write to the brick directly"));
  }

  /** A service that uses a local volume would not find its files on another node. */
  void check(SwarmStep.UnpinService step, NodeStatus status) {
    List<HostPath> paths =
        status
            .cluster()
            .flatMap(SwarmStatus::stacks)
            .ifKnown()
            .map(stacks -> stacks.get(step.stack()))
            .map(stack -> stack.services().get(step.service()))
            .flatMap(ServiceStatus::pinnedTo)
            .orElse(List.of());
    for (VolumeSpec volume : context.spec().storage().volumes().values()) {
      if (context.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Local
          && paths.stream().anyMatch(path -> path.isWithin(volume.mount()))) {
        violations.add(
            PlanInvariant.PRECONDITION_NOT_MET, step, "volume " + volume.name() + " is local");
      }
    }
  }

  private void requireReplaced(StorageStep step, VolumeName volume, HostPath directory) {
    if (!(context.ledger().volumes().get(volume) instanceof VolumeRecord.Created)
        || task(volume)
            .filter(task -> directory.equals(task.directories().get(step.node())))
            .isEmpty()) {
      violations.add(
          PlanInvariant.NOT_IN_LEDGER, step, "no replicated volume is replacing this directory");
    }
  }

  private Optional<BrickLocation> sourceDirectory(VolumeName volume, NodeName node) {
    return context.ledger().volumes().get(volume) instanceof VolumeRecord.Local local
        ? task(volume)
            .filter(task -> task.source().equals(node))
            .map(_ -> local.created().get(node))
        : Optional.empty();
  }

  private Optional<VolumeTask.ReplicateVolume> task(VolumeName volume) {
    return context
        .ledger()
        .operations()
        .runningOn(volume)
        .map(Operation::task)
        .filter(VolumeTask.ReplicateVolume.class::isInstance)
        .map(VolumeTask.ReplicateVolume.class::cast);
  }
}
