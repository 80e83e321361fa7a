package org.personalcontainers.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Checks that the fenced nodes cannot reach a quorum of the block store's bricks. */
public record BrickFenceCheck(PlanningInput input) {
  /** Returns whether the node is fenced, and the bricks that it may still reach are too few. */
  public boolean isConfirmed(NodeName node) {
    return ledger().fenced().contains(node)
        && store()
            .filter(store -> isExcluded(node, store.allBricks().toList(), store.bricks().size()))
            .isPresent();
  }

  /** Delays the steps that would give a fenced node a quorum again. */
  Optional<Reason> findBlocker(Step step) {
    boolean safe =
        ledger().fenced().isEmpty()
            || switch (step) {
              // A reinstalled node has lost its fence, and this step starts its bricks.
              case GlusterdStep.RestorePeer restore -> hasFence(restore.node());
              case BrickStep.AddBricks add when add.volume().equals(BlockVolumeName.STORE) ->
                  staysFenced(List.of(), add.bricks());
              case BrickStep.RemoveBricks cut when cut.volume().equals(BlockVolumeName.STORE) ->
                  staysFenced(cut.bricks(), List.of());
              case BrickStep.ReplaceBrick swap when swap.volume().equals(BlockVolumeName.STORE) ->
                  staysFenced(List.of(swap.oldBrick()), List.of(swap.newBrick()));
              default -> true;
            };
    return safe
        ? Optional.empty()
        : Optional.of(
            new Reason.Prerequisite("the nodes with bricks to fence " + ledger().fenced()));
  }

  private boolean staysFenced(List<BrickLocation> removed, List<BrickLocation> added) {
    List<BrickLocation> bricks = new ArrayList<>(added);
    store().ifPresent(store -> bricks.addAll(store.bricks()));
    bricks.removeAll(removed);
    return ledger().fenced().stream().allMatch(node -> isExcluded(node, bricks, bricks.size()));
  }

  /** A node can always reach its own brick, and half of the bricks can be a quorum. */
  private boolean isExcluded(NodeName node, List<BrickLocation> bricks, int count) {
    return 2 * bricks.stream().filter(it -> it.node().equals(node) || !hasFence(it.node())).count()
        < count;
  }

  private boolean hasFence(NodeName node) {
    return input
        .status(node)
        .flatMap(NodeStatus::blocks)
        .filter(status ->
            status.fenceEnforced()
                && status.fence().generation() == ledger().fenceGeneration()
                && status.fence().nodes().equals(ledger().fenced()))
        .isPresent();
  }

  private Optional<VolumeRecord.Created> store() {
    return input.ledger().volumes().get(BlockVolumeName.STORE) instanceof VolumeRecord.Created store
        ? Optional.of(store)
        : Optional.empty();
  }

  private BlockLedger ledger() {
    return input.ledger().blocks();
  }
}
