package org.personalcontainers.manager.control.planner;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.personalcontainers.core.json.BackupResults;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** Runs the jobs of backup operations, and records their results. A handler chooses the jobs. */
record BackupPlanner(
    PlanningInput input,
    OperationSteps steps,
    NamedVolumePlanner volumes,
    WorkloadTask.Backup task) {

  static void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof WorkloadTask.Backup task) {
        OperationSteps steps = new OperationSteps(operation, input, builder);
        new BackupPlanner(
                input, steps, new NamedVolumePlanner(input, steps, new BlockPlacement(input)), task)
            .plan();
      }
    }
  }

  private void plan() {
    if (task.action() instanceof BackupAction.Restore restore
        && restore.replaces()
        && !steps.awaitApproval(
            "replace the data of %s with backup %s"
                .formatted(BackupAction.describe(restore.stack()), restore.backup()))) {
      return;
    }
    Optional<StackName> running =
        task.stoppedStack().filter(stack -> volumes.exists(stack).orElse(true));
    if (task.progress().isEmpty()) {
      removeJobs((_, _) -> true);
      steps.progress("waiting for its turn", 0, 0);
    } else if (running.isPresent()) {
      steps.progress("stopping stack " + running.get(), 0, 0);
    } else {
      task.progress()
          .get()
          .next()
          .ifPresentOrElse(this::run, () -> steps.progress("finishing", 0, 0));
    }
  }

  private void run(BackupProgress.Assignment next) {
    JobId id = steps.operation().job(task.jobName());
    NodeName node = node(next, id);
    removeJobs((holder, job) -> !(job.equals(id) && holder.equals(node)));
    if (next.job() instanceof BackgroundJob.AwaitUnused && isLost(node)) {
      steps.add(new WriteLedger(new LedgerEntry.JobFinished(id, new JobStatus.Succeeded())));
    } else if (hasJob(node, id) || isReady(next, node)) {
      BackgroundJob job =
          next.job() instanceof BackgroundJob.Backup(BackupJob backup, _)
              ? complete(backup, node)
              : next.job();
      switch (steps.job(node, id.name(), job)) {
        case JobStatus.Running(long done, long total, _) ->
            steps.progress(job.description() + " on " + node, done, total);
        case JobStatus.Failed(String message) ->
            finish(
                id,
                new JobStatus.Failed(
                    "cannot %s on %s: %s".formatted(job.description(), node, message)));
        case JobStatus.Succeeded succeeded ->
            finish(
                id,
                BackupResults.fits(succeeded.result(), job)
                    ? succeeded
                    : new JobStatus.Failed(node + " has reported an invalid result"));
      }
    }
  }

  /** Adds what depends on the node and on the earlier jobs. */
  private BackgroundJob complete(BackupJob job, NodeName node) {
    return new BackgroundJob.Backup(
        job instanceof BackupJob.SaveManifest manifest
            ? manifest.withParts(task.progress().orElseThrow().results())
            : job,
        input
            .spec()
            .storage()
            .defaultVolume()
            .filter(_ -> input.ledger().hasBrickOn(node))
            .map(volume -> volume.bricks().resolve(".scratch")));
  }

  private void removeJobs(BiPredicate<NodeName, JobId> isObsolete) {
    for (NodeStatus status : input.statuses().values()) {
      status.jobs().stream()
          .map(JobReport::id)
          .filter(job ->
              job.operation().equals(steps.operation().id()) && isObsolete.test(status.node(), job))
          .forEach(job -> steps.add(new HostStep.RemoveJob(status.node(), job)));
    }
  }

  private void finish(JobId id, JobStatus outcome) {
    steps.add(new WriteLedger(new LedgerEntry.JobFinished(id, outcome)));
  }

  /** A job follows its block volume, and a movable one leaves a node that is lost. */
  private NodeName node(BackupProgress.Assignment next, JobId id) {
    if (next.location().orElse(null) instanceof DataLocation.Block(var volume)) {
      return Optional.ofNullable(volumes.placement().claims().get(volume))
          .flatMap(BlockPlacement.Claim::target)
          .orElse(next.node());
    }
    boolean needsManager =
        next.job() instanceof BackgroundJob.Backup(BackupJob job, _)
            && (job instanceof BackupJob.SaveManifest || job instanceof BackupJob.Forget);
    return Stream.concat(Stream.of(next.node()), input.spec().nodes().keySet().stream())
        .filter(node ->
            next.movable()
                && !isLost(node)
                && (!needsManager || input.raftMembers().contains(node)))
        .min(Comparator.comparing(node -> !hasJob(node, id)))
        .orElse(next.node());
  }

  private boolean isLost(NodeName node) {
    return volumes.placement().isLost(node) || !input.spec().nodes().containsKey(node);
  }

  private boolean hasJob(NodeName node, JobId id) {
    return input.status(node).flatMap(status -> status.job(id)).isPresent();
  }

  private boolean isReady(BackupProgress.Assignment next, NodeName node) {
    return next.location()
            .map(location -> volumes.isAvailable(location, node))
            .orElseGet(() -> volumes.isReachable(node))
        && !(next.location().orElse(null) instanceof DataLocation.Block(var volume)
            && grows(volume, node, imageBytes(next.job())));
  }

  private static long imageBytes(BackgroundJob job) {
    return switch (job) {
      case BackgroundJob.Backup(BackupJob.RestorePart part, _) -> part.imageBytes();
      case BackgroundJob.Backup(BackupJob.CheckRestore check, _) ->
          check.parts().getFirst().imageBytes();
      default -> 0;
    };
  }

  /** A restore writes faster than a volume grows by itself. */
  private boolean grows(BlockVolumeName volume, NodeName node, long wanted) {
    BlockStatus.Device device = volumes.device(volume, node).orElseThrow();
    // Until the restore writes, the volume has the limit of the current revision.
    long limit =
        Optional.ofNullable(volumes.placement().claims().get(volume))
            .map(claim -> claim.group().limitBytes().get(volume))
            .orElse(0L);
    long size = Math.min(wanted, BlockVolumeName.wholeShards(limit));
    if (size > device.sizeBytes()) {
      steps.progress("enlarging volume " + volume, 0, 0);
      steps.add(new BlockStep.GrowVolume(node, volume, device.generation(), size));
    }
    return size > device.sizeBytes();
  }
}
