package org.personalcontainers.manager.control.reconciler;

import java.util.OptionalLong;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;

/** Tracks whether a block volume is moving. Its app is down, so the next pass is urgent. */
final class VolumeMoveTracker {
  /** A volume that cannot be attached must not count as moving forever. */
  static final long MAX_MILLIS = 30_000;

  private OptionalLong since = OptionalLong.empty();

  void onPlanned(ReconcilePass pass) {
    since =
        startsDrain(pass) || awaitsVolume(pass.input())
            ? OptionalLong.of(since.orElse(pass.at()))
            : OptionalLong.empty();
  }

  boolean isMoving(long now) {
    return since.isPresent() && now - since.getAsLong() < MAX_MILLIS;
  }

  /** A drain stops a holder's services by changing its labels or its availability. */
  private static boolean startsDrain(ReconcilePass pass) {
    PlanningInput input = pass.input();
    return pass.plan().steps().stream().anyMatch(MemberStep.class::isInstance)
        && input.ledger().blocks().volumes().values().stream()
            .flatMap(volume -> volume.holder().stream())
            .anyMatch(input::drains);
  }

  private static boolean awaitsVolume(PlanningInput input) {
    BlockPlacement placement = new BlockPlacement(input);
    return placement.claims().entrySet().stream()
        .anyMatch(claim ->
            claim
                .getValue()
                .target()
                .filter(node -> !isMounted(placement, claim.getKey(), node))
                .isPresent());
  }

  private static boolean isMounted(
      BlockPlacement placement, BlockVolumeName volume, NodeName node) {
    return placement
        .status(node)
        .flatMap(status -> status.device(volume))
        .filter(device -> device.state() == BlockStatus.State.MOUNTED)
        .isPresent();
  }
}
