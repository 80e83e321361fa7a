package org.personalcontainers.manager.workload.files;

import java.util.Optional;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;

/** Attaches and enlarges a block volume for a client that copies files. */
public record VolumePreparation(ApiContext context)
    implements OperationHandler<BlockVolumeTask.PrepareVolume> {
  /** The usage that an agent reports can be this much too low. */
  private static final int USAGE_STEP_PERCENT = 5;

  /** Starts or renews the operation, if the volume of the path needs one. */
  public FileTransfers.Readiness prepare(
      RequestContext request, StackName stack, String path, FileTransfers.Space space)
      throws InterruptedException {
    ReconcilePass pass = context.lastPass();
    StackMounts mounts = StackMounts.of(context, stack);
    if (!(mounts.find(path).target().location() instanceof DataLocation.Block(var volume))) {
      return new FileTransfers.Readiness(Optional.empty());
    }
    BlockVolumeGroup group =
        NamedVolumes.blockGroups(mounts.revision().stack(), stack).stream()
            .filter(it -> it.volumes().contains(volume))
            .findFirst()
            .orElseThrow();
    PlanningInput input = context.planningInput(context.state());
    BlockPlacement placement = new BlockPlacement(input);
    Optional<NodeName> holder =
        input.ledger().blocks().holder(volume).filter(node -> placement.belongsOn(volume, node));
    Optional<BlockStatus.Device> device =
        holder
            .flatMap(placement::status)
            .flatMap(status -> status.device(volume))
            .filter(it -> it.state() == BlockStatus.State.MOUNTED);
    long size =
        device.isEmpty()
            ? 0
            : requiredSize(volume, group, holder.orElseThrow(), device.get(), space);
    boolean isStopped = context.state().stacks().get(stack) instanceof DesiredStack.Stopped;
    if (!request.isDryRun() && (size > 0 || isStopped)) {
      renew(request, new BlockVolumeTask.PrepareVolume(stack, volume, group, size, 0));
    }
    if (device.isPresent() && size == 0) {
      return new FileTransfers.Readiness(Optional.empty());
    }
    String goal =
        "volume "
            + volume
            + (size > 0 ? " to grow to " + ByteSizes.format(size) : " to be attached");
    return new FileTransfers.Readiness(
        Optional.of(
            goal
                + PlanView.waits(pass.plan()).stream()
                    .filter(
                        wait -> wait.subject().equals(PlanSubject.Kind.BLOCK_VOLUME.named(volume)))
                    .map(wait -> " (" + wait.text() + ")")
                    .findFirst()
                    .orElse("")));
  }

  /** Returns 0 if the volume need not grow, or cannot. The agent then checks the exact space. */
  private long requiredSize(
      BlockVolumeName volume,
      BlockVolumeGroup group,
      NodeName node,
      BlockStatus.Device device,
      FileTransfers.Space space) {
    long size = device.sizeBytes();
    int keptPercent = space.replaces().orElse(false) ? 0 : device.usedPercent();
    long used = size / 100 * (keptPercent + USAGE_STEP_PERCENT);
    long added = new DataUsage(space.files(), space.bytes(), 0).requiredBytes();
    long limit = group.limitBytes().getOrDefault(volume, 0L);
    if (size / 100 * keptPercent + space.bytes() > Math.max(size, limit)) {
      throw ApiException.conflict(
          "the files have %s, which do not fit into volume %s, whose limit is %s"
              .formatted(ByteSizes.format(space.bytes()), volume, ByteSizes.format(limit)),
          "raise x-size in the compose file, or use shared storage");
    }
    long wanted =
        BlockVolumeName.wholeShards(Math.min(limit, Math.ceilDiv(used + added, 1L << 30) << 30));
    if (space.files() == 0 || used + added <= size || wanted - size < BlockVolumeName.SHARD_BYTES) {
      return 0;
    }
    long free =
        context
            .state()
            .spec()
            .node(node)
            .flatMap(spec -> context.measure(spec, BlockVolumeName.STORE_MOUNT))
            .map(DirectorySpace::freeBytes)
            .orElse(Long.MAX_VALUE);
    boolean isGrowing =
        context.state().ledger().operations().running(BlockVolumeTask.PrepareVolume.class).stream()
            .anyMatch(task -> task.name().equals(volume) && task.sizeBytes() >= wanted);
    if (!isGrowing && DataUsage.growthBytes(size, wanted) > free) {
      throw ApiException.conflict(
          "volume %s must grow to %s for the files, but the block store has only %s free"
              .formatted(volume, ByteSizes.format(wanted), ByteSizes.format(free)),
          "free space on the nodes' brick disks");
    }
    return wanted;
  }

  /** The volumes of one stack do not exclude each other. */
  private void renew(RequestContext request, BlockVolumeTask.PrepareVolume task)
      throws InterruptedException {
    context.change(state -> {
      Operations operations = state.ledger().operations();
      for (Operation operation : operations.running()) {
        if (operation.task() instanceof BlockVolumeTask.PrepareVolume own
            && own.stack().equals(task.stack())
            && own.name().equals(task.name())) {
          Operation renewed = operation.withTask(own.renewed(task.sizeBytes()));
          return new Proposal.Accepted(state.with(state.ledger().with(operations.with(renewed))));
        }
      }
      if (operations
          .conflictWith(task.scope())
          .filter(other -> other.task() instanceof BlockVolumeTask.PrepareVolume)
          .isEmpty()) {
        OperationService.checkNoConflict(state, task.scope());
      }
      return new Proposal.Accepted(
          state.withStarted(task, request.actor(), context.clock().instant()));
    });
  }

  @Override
  public Class<BlockVolumeTask.PrepareVolume> type() {
    return BlockVolumeTask.PrepareVolume.class;
  }

  @Override
  public Wait advance(RunningOperation running, BlockVolumeTask.PrepareVolume task)
      throws InterruptedException {
    if (running.elapsed().compareTo(FileTransfers.HOLD_TIME) > 0) {
      running.finish(Operation.State.SUCCEEDED, "no client uses the volume anymore");
    }
    return Wait.WORK;
  }
}
