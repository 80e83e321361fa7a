package org.personalcontainers.core.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.BrickChanges;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * Checks the steps that add and remove bricks. Without an approval, a volume never has fewer
 * verified copies afterwards.
 */
final class BrickSetRules {
  private final ValidationContext context;
  private final ViolationCollector violations;
  private final BrickRules bricks;

  BrickSetRules(ValidationContext context, ViolationCollector violations) {
    this.context = context;
    this.violations = violations;
    this.bricks = new BrickRules(context, violations);
  }

  void check(BrickStep.AddBricks add) {
    if (!(context.ledger().volumes().get(add.volume()) instanceof VolumeRecord.Created created
        && created.brickChanges().adding().equals(add.bricks())
        && created.bricks().size() + add.bricks().size() == add.replicas())) {
      violations.add(PlanInvariant.NOT_IN_LEDGER, add, "these bricks are not pending");
    }
    add.bricks().forEach(brick -> bricks.checkUnused(add, add.volume(), brick));
  }

  void check(BrickStep.RemoveBricks remove, NodeStatus status) {
    Optional<GlusterVolume> reported = ValidationContext.volume(status, remove.volume());
    if (reported.isEmpty()
        || !(context.ledger().volumes().get(remove.volume())
            instanceof VolumeRecord.Created created)) {
      return;
    }
    GlusterVolume volume = reported.get();
    List<BrickLocation> remaining = new ArrayList<>(created.bricks());
    remaining.removeAll(remove.bricks());
    if (!created.bricks().containsAll(remove.bricks()) || remaining.size() != remove.replicas()) {
      violations.add(PlanInvariant.NOT_IN_LEDGER, remove, "the volume has other bricks");
    }
    if (!remaining.stream().allMatch(brick -> isOnline(volume, brick))) {
      unsafe(remove, "a remaining brick is not online");
    }
    if (remaining.stream().noneMatch(brick -> isCopy(created, volume, brick))) {
      unsafe(remove, "no verified copy would remain");
    }
    if (remove.loss() == BrickStep.RemoveBricks.Loss.LOST_NODES) {
      new RecoveryRules(context, violations).check(remove, brick -> isCopy(created, volume, brick));
    } else if (remove.loss() == BrickStep.RemoveBricks.Loss.NONE) {
      checkNoLoss(remove, created, volume, remaining);
    }
  }

  private void checkNoLoss(
      BrickStep.RemoveBricks remove,
      VolumeRecord.Created created,
      GlusterVolume volume,
      List<BrickLocation> remaining) {
    BrickChanges changes = created.brickChanges();
    for (BrickLocation brick : remove.bricks()) {
      boolean replaced =
          changes.superseded().contains(brick)
              && changes.adding().isEmpty()
              && remaining.stream().allMatch(changes::isTrusted);
      if (isCopy(created, volume, brick) && !replaced) {
        unsafe(remove, "no verified brick has taken the place of " + brick.path());
      }
      if (!volume.isHealed() || !isOnline(volume, brick)) {
        bricks.checkBlank(remove, remove.volume(), brick);
      }
    }
  }

  private static boolean isCopy(
      VolumeRecord.Created created, GlusterVolume volume, BrickLocation brick) {
    boolean arbiter = volume.arbiters() > 0 && brick.equals(created.bricks().getLast());
    return !arbiter && created.brickChanges().isTrusted(brick);
  }

  void checkDetach(Step step, NodeName node, PeerId id) {
    if (!context.isRecorded(node, id)) {
      violations.add(PlanInvariant.ID_MISMATCH, step, node + " is not recorded as peer " + id);
    }
    if (context.ledger().hasBrickOn(node)) {
      violations.add(PlanInvariant.BRICK_MAY_HOLD_DATA, step, "a volume has a brick on " + node);
    }
  }

  void check(WriteLedger step, LedgerEntry.BrickSetEntry entry) {
    List<GlusterVolume> reports =
        context.statuses().stream()
            .flatMap(status -> ValidationContext.volume(status, entry.volume()).stream())
            .toList();
    switch (entry) {
      case LedgerEntry.BrickAdditionPending pending ->
          pending.bricks().forEach(brick -> bricks.checkNumber(step, entry.volume(), brick));
      case LedgerEntry.BricksAdded(_, var added) -> {
        if (reports.stream().noneMatch(v -> added.stream().allMatch(b -> find(v, b).isPresent()))) {
          violations.add(PlanInvariant.ID_MISMATCH, step, "no node reports the new bricks");
        }
      }
      case LedgerEntry.BricksRemoved(_, var gone) -> {
        if (reports.stream().noneMatch(v -> gone.stream().allMatch(b -> find(v, b).isEmpty()))) {
          violations.add(PlanInvariant.ID_MISMATCH, step, "no node confirms the removal");
        }
      }
      case LedgerEntry.BricksVerified _, LedgerEntry.BricksEmptied _ -> {}
    }
  }

  private boolean isOnline(GlusterVolume volume, BrickLocation location) {
    return find(volume, location).filter(Brick::isOnline).isPresent();
  }

  private Optional<Brick> find(GlusterVolume volume, BrickLocation location) {
    return volume.bricks().stream()
        .filter(brick ->
            context.isRecorded(location.node(), brick.host())
                && brick.path().equals(location.path()))
        .findFirst();
  }

  private void unsafe(Step step, String message) {
    violations.add(PlanInvariant.UNSAFE_DISRUPTION, step, message);
  }
}
