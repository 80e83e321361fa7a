package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.DataTask.MoveData.Copy;
import org.personalcontainers.core.operation.DataTask.Phase;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.OperationSteps.NodeJob;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;

/** Plans the operations that move and delete the data of stacks. */
record NamedVolumePlanner(PlanningInput input, OperationSteps steps, BlockPlacement placement) {

  static void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      OperationSteps steps = new OperationSteps(operation, input, builder);
      var planner = new NamedVolumePlanner(input, steps, new BlockPlacement(input));
      switch (operation.task()) {
        case BlockVolumeTask.MoveBlockVolume task -> planner.attach(task);
        case DataTask task when task.phase() == Phase.COMMITTING ->
            steps.progress("saving the change", 0, 0);
        case DataTask.MoveData task -> planner.move(task);
        case DataTask.ResolveCopies task -> planner.resolve(task);

        case DataTask.DeleteData task -> planner.delete(task);
        default -> {}
      }
    }
  }

  /** {@link BlockPlacement} prefers the node while the operation runs. */
  private void attach(BlockVolumeTask.MoveBlockVolume task) {
    BlockPlacement.Claim claim = placement.claims().get(task.name());
    if (claim == null) {
      steps.fail("no running stack uses the volume");
    } else if (claim.group().volumes().stream()
        .allMatch(volume -> device(volume, task.node()).isPresent())) {
      steps.succeed("volume %s is attached on %s".formatted(task.name(), task.node()));
    } else if (input.member(task.node()).isPresent()
        ? !placement.mayTake(task.node(), claim.group())
        : placement.isLost(task.node())) {
      steps.fail(task.node() + " can no longer take the volume");
    } else if (isReachable(task.node()) && isMounted(BlockVolumeName.STORE_MOUNT, task.node())) {
      steps.progress("attaching the volume on " + task.node(), 0, 0);
    }
  }

  /** In the second phase, {@link BlockVolumePlanner} attaches the volume with the saved shards. */
  private void resolve(DataTask.ResolveCopies task) {
    if (task.phase() == Phase.WORKING) {
      if (isAvailable(new DataLocation.Block(task.name()), task.keep().node())) {
        steps.advance(Phase.COMMITTING);
      } else {
        steps.progress("replacing the shards", 0, 0);
      }
    } else if (placement.claims().containsKey(task.name())) {
      steps.fail("another stack uses the volume; stop it first");
    } else if (!input.ledger().blockStoreBricks().contains(task.keep())) {
      steps.fail("the brick on " + task.keep().node() + " was replaced");
    } else if (input.ledger().blocks().holder(task.name()).isPresent()) {
      steps.progress("stopping stack " + task.stack(), 0, 0);
    } else if (saveShards(task)) {
      steps.advance(Phase.WORKING);
    }
  }

  /** The chosen copy is last, because only the other bricks can tell that it is outdated. */
  private boolean saveShards(DataTask.ResolveCopies task) {
    List<BrickLocation> bricks = new ArrayList<>(input.ledger().blockStoreBricks());
    bricks.sort(Comparator.comparing(task.keep()::equals));
    for (BrickLocation brick : bricks) {
      var job =
          new BackgroundJob.SaveShards(
              brick.path(),
              task.name(),
              task.shards(),
              task.saveDirectory(brick),
              brick.equals(task.keep()));
      if (steps
          .awaitJob("saving the copy on " + brick.node(), brick.node(), "save", job)
          .isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private void move(DataTask.MoveData task) {
    if (input.stacks().getOrDefault(task.stack(), new DesiredStack.Removed())
        instanceof DesiredStack.Removed) {
      steps.fail("stack " + task.stack() + " was removed");
    } else if (!task.copies().stream()
        .map(Copy::node)
        .allMatch(input.spec().nodes()::containsKey)) {
      steps.fail("the node that copies the files is no longer in cluster.yml");
    } else if (task.phase() == Phase.PREPARING) {
      prepare(task);
    } else if (isStopped(task) && awaitUnused(List.of(task.source())) && copy(task)) {
      steps.advance(Phase.COMMITTING);
    }
  }

  /** Finds the problems that it can while the stack is still running. */
  private void prepare(DataTask.MoveData task) {
    NodeName first = task.copies().getFirst().node();
    NodeName reader =
        task.source() instanceof DataLocation.Block(var volume)
            ? input.ledger().blocks().holder(volume).orElse(first)
            : first;
    if (!isAvailable(task.source(), reader)
        || !task.copies().stream().allMatch(copy -> isAvailable(copy.to(), copy.node()))) {
      return;
    }
    List<NodeJob> jobs = new ArrayList<>();
    jobs.add(new NodeJob(reader, "measure-source", new BackgroundJob.MeasureData(task.source())));
    for (Copy copy : task.copies()) {
      jobs.add(
          new NodeJob(copy.node(), "measure-target", new BackgroundJob.MeasureData(copy.to())));
    }
    steps
        .awaitJobs("measuring the data", jobs)
        .map(results -> results.stream().map(JobResults.DATA_USAGE::decode).toList())
        .ifPresent(usage -> checkTargets(task, usage));
  }

  /** The first measurement is that of the source. */
  private void checkTargets(DataTask.MoveData task, List<DataUsage> usage) {
    long required = usage.getFirst().requiredBytes();
    for (int i = 0; i < task.copies().size(); i++) {
      Copy copy = task.copies().get(i);
      DataUsage target = usage.get(i + 1);
      if (target.files() > 0) {
        steps.fail(copy.to().description() + " has files already; delete it with: pcctl volume rm");
        return;
      }
      if (copy.to() instanceof DataLocation.Block(var volume)
          ? !grow(volume, copy.node(), usage.getFirst(), task.limitBytes(), target)
          : !hasSpace(copy.to(), required, target)) {
        return;
      }
    }
    if (mayUse(task.source()).allMatch(this::isReachable)) {
      steps.advance(Phase.WORKING);
    }
  }

  /** Returns whether the volume is large enough. */
  private boolean grow(
      BlockVolumeName volume, NodeName node, DataUsage files, long limit, DataUsage store) {
    long required = files.requiredBytes();
    BlockStatus.Device device = device(volume, node).orElseThrow();
    long size = files.imageBytes(limit);
    if (required > limit) {
      steps.fail(
          "the files need %s, but the volume's limit is %s; set x-size in the compose file"
              .formatted(ByteSizes.format(required), ByteSizes.format(limit)));
      return false;
    }
    long missing = DataUsage.growthBytes(device.sizeBytes(), size);
    if (missing > 0 && hasSpace(new DataLocation.Block(volume), missing, store)) {
      steps.progress("enlarging the volume", 0, 0);
      steps.add(new BlockStep.GrowVolume(node, volume, device.generation(), size));
    }
    return missing <= 0;
  }

  private boolean hasSpace(DataLocation location, long required, DataUsage usage) {
    if (required > usage.freeBytes()) {
      steps.fail(
          "%s needs %s, but %s are free"
              .formatted(
                  location.description(),
                  ByteSizes.format(required),
                  ByteSizes.format(usage.freeBytes())));
    }
    return required <= usage.freeBytes();
  }

  /** {@link PlanningInput} makes the stack's planner stop it. */
  private boolean isStopped(DataTask.MoveData task) {
    Optional<Boolean> exists = exists(task.stack());
    JobId stopped = steps.operation().job("unused");
    if (exists.orElse(false)
        && input.statuses().values().stream().anyMatch(node -> node.job(stopped).isPresent())) {
      steps.fail("stack " + task.stack() + " was started while its files were copied");
    } else if (exists.orElse(true)) {
      steps.progress("stopping stack " + task.stack(), 0, 0);
    }
    return !exists.orElse(true);
  }

  Optional<Boolean> exists(StackName stack) {
    return input.observedStacks().map(stacks -> stacks.containsKey(stack));
  }

  private boolean copy(DataTask.MoveData task) {
    long bytes =
        input.statuses().values().stream()
            .flatMap(node -> node.job(steps.operation().job("measure-source")).stream())
            .mapToLong(job ->
                job instanceof JobStatus.Succeeded(EncodedJobResult result)
                    ? JobResults.DATA_USAGE.decode(result).bytes()
                    : 0)
            .max()
            .orElse(0);
    for (Copy copy : task.copies()) {
      BackgroundJob job = new BackgroundJob.CopyFiles(copy.from(), copy.to(), bytes);
      if (!isAvailable(copy.from(), copy.node())
          || !isAvailable(copy.to(), copy.node())
          || steps
              .awaitJob("copying and verifying the files", copy.node(), "copy", job)
              .isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private void delete(DataTask.DeleteData task) {
    List<BlockVolumeName> blocks =
        task.locations().stream()
            .flatMap(
                it -> it instanceof DataLocation.Block(var name) ? Stream.of(name) : Stream.empty())
            .toList();
    if (task.phase() == Phase.PREPARING) {
      prepare(task, blocks);
    } else if (deleteFiles(task)) {
      List<BlockVolumeName> recorded =
          blocks.stream().filter(input.ledger().blocks().volumes()::containsKey).toList();
      recorded.forEach(volume -> steps.add(new WriteLedger(new LedgerEntry.BlockDeleted(volume))));
      if (recorded.isEmpty()) {
        steps.advance(Phase.COMMITTING);
      }
    }
  }

  /** From the next phase on, {@link BlockPlacement} gives the volumes to no node. */
  private void prepare(DataTask.DeleteData task, List<BlockVolumeName> blocks) {
    if (blocks.stream().anyMatch(placement.claims()::containsKey)) {
      steps.fail("a stack uses the volume again");
    } else if (steps.awaitApproval("permanently " + task.description())) {
      boolean removing =
          task.stack()
              .filter(stack -> input.stacks().get(stack) instanceof DesiredStack.Removed)
              .filter(stack -> exists(stack).orElse(true))
              .isPresent();
      if (removing
          || blocks.stream().anyMatch(it -> input.ledger().blocks().holder(it).isPresent())) {
        steps.progress("waiting for the services to stop and the volumes to be detached", 0, 0);
      } else if (awaitUnused(task.locations())) {
        steps.advance(Phase.WORKING);
      }
    }
  }

  /** Each node deletes a shared directory in turn, because the volume may not be replicated. */
  private boolean deleteFiles(DataTask.DeleteData task) {
    for (int i = 0; i < task.locations().size(); i++) {
      DataLocation location = task.locations().get(i);
      boolean isBlock = location instanceof DataLocation.Block;
      BackgroundJob job = new BackgroundJob.DeleteFiles(location);
      for (NodeName node : isBlock ? List.of(task.via()) : mayUse(location).toList()) {
        if (!(isBlock ? isMounted(BlockVolumeName.STORE_MOUNT, node) : isAvailable(location, node))
            || steps.awaitJob("deleting the files", node, "delete-" + i, job).isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  /** A container can outlive its service, for example on a node that is partitioned. */
  private boolean awaitUnused(List<DataLocation> locations) {
    List<NodeJob> jobs = new ArrayList<>();
    for (NodeName node : input.spec().nodes().keySet()) {
      // A local volume can have the same name as one that is in use on another node.
      List<DataLocation> here =
          locations.stream().filter(it -> mayUse(it).anyMatch(node::equals)).toList();
      if (!here.isEmpty()) {
        jobs.add(new NodeJob(node, "unused", new BackgroundJob.AwaitUnused(here)));
      }
    }
    return steps.awaitJobs("waiting for the containers to stop", jobs).isPresent();
  }

  /** Returns the nodes on which a container can have the files open. */
  private Stream<NodeName> mayUse(DataLocation location) {
    return input.spec().nodes().keySet().stream()
        .filter(node ->
            switch (location) {
              case DataLocation.Block(var volume) ->
                  input.ledger().blocks().holder(volume).equals(Optional.of(node));
              case DataLocation.Local local -> local.node().equals(node);
              case DataLocation.Shared _ -> true;
            });
  }

  /** Reports what is missing. A job that starts too early after a reboot would fail. */
  boolean isAvailable(DataLocation location, NodeName node) {
    return isReachable(node)
        && switch (location) {
          case DataLocation.Block(var volume) ->
              require(
                  device(volume, node).isPresent(),
                  "volume " + volume + " to be attached on " + node);
          case DataLocation.Local _ ->
              require(input.member(node).isPresent(), "Docker to respond on " + node);
          case DataLocation.Shared shared -> isMounted(shared.mount(), node);
        };
  }

  boolean isReachable(NodeName node) {
    return require(input.status(node).isPresent(), node + " to respond");
  }

  private boolean isMounted(HostPath mount, NodeName node) {
    return require(
        input
            .known(node, NodeStatus::mounts)
            .map(mounts -> mounts.get(mount))
            .filter(MountStatus::isResponsive)
            .isPresent(),
        mount + " to be mounted on " + node);
  }

  private boolean require(boolean condition, String prerequisite) {
    if (!condition) {
      steps.waitFor(prerequisite);
    }
    return condition;
  }

  /** Returns the device if the volume is recorded as created, and is mounted on its holder. */
  Optional<BlockStatus.Device> device(BlockVolumeName volume, NodeName node) {
    return input
        .ledger()
        .blocks()
        .volume(volume)
        .filter(record -> record.created() && record.holder().equals(Optional.of(node)))
        .flatMap(record ->
            placement
                .status(node)
                .flatMap(status -> status.device(volume))
                .filter(device -> device.generation() == record.generation()))
        .filter(device -> device.state() == BlockStatus.State.MOUNTED);
  }
}
