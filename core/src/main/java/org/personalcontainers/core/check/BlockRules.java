package org.personalcontainers.core.check;

import java.util.Optional;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Checks that a block volume never has two writers, and that its image is created only once. */
record BlockRules(ValidationContext context, ViolationCollector violations) {
  void check(BlockStep step, NodeStatus status) {
    if (status.blocks().isEmpty()) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "the block volumes are unknown");
    }
    switch (step) {
      case BlockStep.AttachVolume attach -> checkAttach(attach);
      case BlockStep.GrowVolume(var node, var volume, long generation, _) ->
          requireHolder(step, volume, node, generation);
      case BlockStep.WriteBrickFence(_, BrickFence fence) -> checkFence(step, fence);
      case BlockStep.DetachVolume _ -> {}
    }
  }

  private void checkAttach(BlockStep.AttachVolume step) {
    requireHolder(step, step.volume(), step.node(), step.generation());
    if (step.createBytes().isPresent()
        && ledger().volume(step.volume()).filter(BlockLedger.Volume::created).isPresent()) {
      violations.add(PlanInvariant.CREATED_TWICE, step, "the image was created before");
    }
    if (!ledger().fenced().stream().allMatch(this::isFencedByQuorum)) {
      twoWriters(step, "a fenced node may still reach a quorum of the bricks");
    }
    for (NodeStatus other : context.statuses()) {
      if (!other.node().equals(step.node())
          && !ledger().fenced().contains(other.node())
          && other.blocks().flatMap(blocks -> blocks.device(step.volume())).isPresent()) {
        twoWriters(step, other.node() + " has the volume");
      }
    }
  }

  private void requireHolder(Step step, BlockVolumeName volume, NodeName node, long generation) {
    if (ledger().fenced().contains(node)
        || ledger()
            .volume(volume)
            .filter(it -> it.held() && it.node().equals(node) && it.generation() == generation)
            .isEmpty()) {
      twoWriters(step, node + " is fenced or is not the recorded holder");
    }
  }

  private void checkFence(Step step, BrickFence fence) {
    boolean allowsFencedNode =
        context.spec().nodes().values().stream()
            .anyMatch(node ->
                fence.nodes().contains(node.name()) && fence.allowed().contains(node.address()));
    if (allowsFencedNode
        || fence.generation() != ledger().fenceGeneration()
        || !fence.nodes().equals(ledger().fenced())) {
      twoWriters(step, "the fence differs from the recorded one");
    }
  }

  void check(WriteLedger step, LedgerEntry.BlockEntry entry) {
    switch (entry) {
      case LedgerEntry.BlockAssigned assigned ->
          ledger()
              .holder(assigned.volume())
              .ifPresent(holder -> twoWriters(step, holder + " still holds the volume"));
      case LedgerEntry.BlockCreated _ -> {}
      case LedgerEntry.BlockDeleted _ -> {} // See OperationRules.
      case LedgerEntry.BlockReleased(var volume, var node, long generation, _) -> {
        boolean detached =
            status(node)
                .filter(
                    it -> it.closedGeneration() >= generation && !it.devices().containsKey(volume))
                .isPresent();
        if (!ledger().holder(volume).equals(Optional.of(node))
            || !(detached || isFencedByQuorum(node))) {
          twoWriters(step, "neither the detach nor the fence of the holder is confirmed");
        }
      }
      case LedgerEntry.FenceChanged(var nodes, _) -> {
        for (NodeName node : ledger().fenced()) {
          if (!nodes.contains(node)
              && status(node)
                  .filter(it ->
                      it.devices().isEmpty() && it.closedGeneration() >= ledger().fenceGeneration())
                  .isEmpty()) {
            twoWriters(step, node + " has not confirmed that its devices are gone");
          }
        }
      }
    }
  }

  /** Half of the bricks can be a quorum for Gluster, so more than half must have the fence. */
  private boolean isFencedByQuorum(NodeName node) {
    if (!ledger().fenced().contains(node)
        || !(context.ledger().volumes().get(BlockVolumeName.STORE)
            instanceof VolumeRecord.Created store)) {
      return false;
    }
    long open =
        store
            .allBricks()
            .map(BrickLocation::node)
            .filter(brick ->
                brick.equals(node)
                    || status(brick)
                        .filter(it ->
                            it.fenceEnforced()
                                && it.fence().generation() == ledger().fenceGeneration()
                                && it.fence().nodes().contains(node))
                        .isEmpty())
            .count();
    return open * 2 < store.bricks().size();
  }

  private Optional<BlockStatus> status(NodeName node) {
    return context.status(node).flatMap(NodeStatus::blocks);
  }

  private BlockLedger ledger() {
    return context.ledger().blocks();
  }

  private void twoWriters(Step step, String message) {
    violations.add(PlanInvariant.TWO_WRITERS, step, message);
  }
}
