package org.personalcontainers.manager.storage.heal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.CopyDifference;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.stack.VerificationRecord;

/** Starts the operations that compare the copies of block volumes, and that repair a difference. */
public record VerificationService(ApiContext context) {
  /** Returns the block volumes that have an image. */
  static List<BlockVolumeName> volumes(Ledger ledger) {
    return ledger.blocks().volumes().entrySet().stream()
        .filter(it -> it.getValue().created())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Omits an arbiter. Returns none while Gluster does not report the block store. */
  static List<BrickLocation> dataBricks(PlanningInput input) {
    List<BrickLocation> bricks = input.ledger().blockStoreBricks();
    return input
        .volume(BlockVolumeName.STORE)
        .map(store -> bricks.subList(0, Math.max(0, bricks.size() - store.arbiters())))
        .orElse(List.of());
  }

  public OperationList.Item verify(RequestContext request, Optional<BlockVolumeName> volume)
      throws InterruptedException {
    List<BlockVolumeName> volumes =
        volume.map(this::require).map(List::of).orElse(volumes(context.state().ledger()));
    if (volumes.isEmpty()) {
      throw ApiException.conflict(
          "the cluster has no block volumes", "to list volumes, run: pcctl volume ls");
    }
    new VolumeHealService(context).observeOnline(BlockVolumeName.STORE);
    return new OperationService(context).start(request, new BlockVolumeTask.VerifyCopies(volumes));
  }

  private BlockVolumeName require(BlockVolumeName volume) {
    if (!volumes(context.state().ledger()).contains(volume)) {
      throw ApiException.notFound(
          "no such block volume: \"" + volume + "\"",
          "to list volumes, run: pcctl volume ls; to check a shared volume, run: pcctl volume heal NAME --full");
    }
    return volume;
  }

  public OperationList.Item resolve(RequestContext request, BlockVolumeName volume, NodeName keep)
      throws InterruptedException {
    StackName stack =
        context.state().ledger().blocks().volume(require(volume)).orElseThrow().stack();
    CopyDifference difference =
        VerificationRecord.DOCUMENT
            .read(context.cluster().documents())
            .difference(volume)
            .orElseThrow(() ->
                ApiException.conflict(
                    "no difference between the copies of volume \"" + volume + "\" is known",
                    "to compare them, run: pcctl volume verify " + volume));
    List<BrickLocation> bricks =
        dataBricks(new VolumeHealService(context).observeOnline(BlockVolumeName.STORE));
    BrickLocation kept =
        bricks.stream()
            .filter(brick -> brick.node().equals(keep))
            .findFirst()
            .orElseThrow(() ->
                ApiException.unprocessable(
                    keep + " has no copy of volume \"" + volume + "\"",
                    "choose one of: "
                        + bricks.stream()
                            .map(brick -> brick.node().value())
                            .collect(Collectors.joining(", "))));
    String saveAs = SplitBrainService.SAVE_NAME.format(context.clock().instant()) + "-" + volume;
    return new OperationService(context)
        .start(
            request,
            state -> {
              OperationService.checkNoConflict(state, new OperationScope.OfCopies());
              return new DataTask.ResolveCopies(
                  stack, volume, difference.shards(), kept, saveAs, DataTask.Phase.PREPARING);
            });
  }
}
