package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Plans the operations that delete a volume: after one approval, they unmount it everywhere, delete
 * it in Gluster, delete its directories, and remove it from the ledger.
 */
public final class VolumeDeletionPlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof VolumeTask.DeleteVolume(VolumeName name)) {
        OperationSteps steps = new OperationSteps(operation, input, builder);
        VolumeRecord record = input.ledger().volumes().get(name);
        if (record == null) {
          steps.succeed("the volume was deleted");
        } else if (input.spec().storage().volumes().containsKey(name)) {
          steps.fail("the volume is in cluster.yml again");
        } else {
          new Deletion(input, steps, name, record).plan();
        }
      }
    }
  }

  /** Describes what the deletion of a volume destroys. */
  public static String consequence(VolumeName name, VolumeRecord record) {
    return "permanently delete volume %s and all its files in %s"
        .formatted(
            name,
            record.directories().stream()
                .map(brick -> brick.node() + ":" + brick.path())
                .collect(Collectors.joining(", ")));
  }

  /** Returns everything that a mount of the volume can have as its source. */
  public static List<MountStatus.Source> mountSources(VolumeName name, VolumeRecord record) {
    return Stream.<MountStatus.Source>concat(
            Stream.of(new MountStatus.Source.Volume(name)),
            record.directories().stream()
                .map(brick -> new MountStatus.Source.Directory(brick.path())))
        .distinct()
        .toList();
  }

  private record Deletion(
      PlanningInput input, OperationSteps steps, VolumeName name, VolumeRecord record) {
    void plan() {
      if (input.volume(name).filter(volume -> !isRecorded(volume)).isPresent()) {
        steps.fail("Gluster has another volume with this name, which the cluster did not create");
      } else if (steps.awaitApproval(consequence(name, record)) && unmount() && deleteInGluster()) {
        deleteDirectories();
      }
    }

    private boolean isRecorded(GlusterVolume volume) {
      return record instanceof VolumeRecord.Created created
          ? created.id().equals(volume.id())
          : volume.bricks().stream()
              .map(Brick::path)
              .allMatch(path ->
                  record.directories().stream().anyMatch(brick -> brick.path().equals(path)));
    }

    private boolean unmount() {
      BackgroundJob job = new BackgroundJob.UnmountVolume(name, mountSources(name, record));
      return steps
          .awaitJobs(
              "unmounting the volume",
              input.spec().nodes().keySet().stream()
                  .map(node -> new OperationSteps.NodeJob(node, "unmount", job))
                  .toList())
          .isPresent();
    }

    /** A peer that missed the deletion restores the volume, so every peer must confirm it. */
    private boolean deleteInGluster() {
      var peers = input.ledger().peers();
      Optional<Reason> unknown =
          input.spec().nodes().keySet().stream()
              .filter(node -> !(record instanceof VolumeRecord.Local) && peers.containsKey(node))
              .filter(node -> input.known(node, NodeStatus::volumes).isEmpty())
              .findFirst()
              .map(node -> new Reason.Unknown(node + " does not report its Gluster volumes"));
      Optional<GlusterVolume> volume = input.volume(name);
      if (unknown.isEmpty() && volume.isEmpty()) {
        return true;
      }
      steps.progress("stopping the volume", 0, 0);
      unknown.ifPresentOrElse(steps::waitFor, () -> delete(volume.orElseThrow()));
      return false;
    }

    private void delete(GlusterVolume volume) {
      input.statuses().values().stream()
          .filter(this::canDelete)
          .findFirst()
          .ifPresentOrElse(
              status -> steps.add(new VolumeStep.DeleteVolume(status.node(), name, volume.id())),
              () -> steps.waitFor("all Gluster peers to be connected"));
    }

    /** Gluster deletes a volume only while all peers are connected. */
    private boolean canDelete(NodeStatus status) {
      return status.volumes().ifKnown().filter(volumes -> volumes.containsKey(name)).isPresent()
          && status.pool().ifKnown().filter(this::isComplete).isPresent();
    }

    private boolean isComplete(GlusterPool pool) {
      return pool.peers().values().stream()
              .allMatch(peer ->
                  peer.connection() == GlusterPeer.Connection.CONNECTED
                      && peer.state() == GlusterPeer.State.IN_CLUSTER)
          && directories().stream()
              .map(brick -> input.ledger().peers().get(brick.node()))
              .allMatch(id -> id == null || pool.self().equals(id) || pool.peers().containsKey(id));
    }

    /** Directories on nodes that have left the cluster cannot be deleted. */
    private List<BrickLocation> directories() {
      return record.directories().stream()
          .filter(brick -> input.spec().nodes().containsKey(brick.node()))
          .toList();
    }

    private void deleteDirectories() {
      String phase = "deleting the files";
      for (BrickLocation brick : directories()) {
        Optional<Reason> blocker = diskBlocker(brick);
        if (blocker.isPresent()) {
          steps.progress(phase, 0, 0);
          steps.waitFor(blocker.get());
          return;
        }
      }
      steps
          .awaitJobs(phase, directories().stream().map(this::deleteJob).toList())
          .ifPresent(this::finish);
    }

    /** A directory on a disk that is not mounted would look deleted. */
    private Optional<Reason> diskBlocker(BrickLocation brick) {
      Optional<SortedSet<HostPath>> missing =
          input
              .status(brick.node())
              .flatMap(status -> status.host().flatMap(HostStatus::unmounted).ifKnown());
      return missing.isEmpty()
          ? Optional.of(new Reason.Unknown(brick.node() + " does not report its disks"))
          : missing.get().stream()
              .filter(brick.path()::isWithin)
              .findFirst()
              .map(disk -> VolumeContext.diskNotMounted(brick.node(), disk));
    }

    private OperationSteps.NodeJob deleteJob(BrickLocation brick) {
      return new OperationSteps.NodeJob(
          brick.node(), "delete-" + brick.number(), new BackgroundJob.DeleteBrick(name, brick));
    }

    private void finish(List<EncodedJobResult> results) {
      steps.add(new WriteLedger(new LedgerEntry.VolumeDeleted(name)));
      steps.succeed(
          Stream.concat(
                  Stream.of("the volume was deleted"),
                  results.stream().flatMap(result -> JobResults.NOTE.decode(result).stream()))
              .collect(Collectors.joining("; ")));
    }
  }
}
