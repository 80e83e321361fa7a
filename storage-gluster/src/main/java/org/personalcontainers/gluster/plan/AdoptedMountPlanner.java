package org.personalcontainers.gluster.plan;

import java.util.List;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MountStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.StorageStep;

/** Takes over the mounts of a volume that were made by hand. */
record AdoptedMountPlanner(VolumeContext context, PlanBuilder builder) {
  void plan(List<NodeName> servers) {
    VolumeSpec volume = context.spec();
    for (NodeName node : context.input().spec().nodes().keySet()) {
      context
          .input()
          .known(node, NodeStatus::mounts)
          .map(mounts -> mounts.get(volume.mount()))
          .filter(
              mount ->
                  mount.source().equals(new MountStatus.Source.Volume(volume.name()))
                      && mount.isResponsive())
          .flatMap(MountStatus::adoption)
          .ifPresent(
              adoption -> {
                switch (adoption) {
                  case UNMANAGED ->
                      builder.add(
                          context.subject(),
                          new StorageStep.AdoptMount(node, volume.name(), volume.mount(), servers));
                  case UNIT_INSTALLED ->
                      complete(
                          new StorageStep.CompleteAdoption(node, volume.name(), volume.mount()));
                }
              });
    }
  }

  /** The safety check runs only after the approval, so that writes do not block an idle plan. */
  private void complete(StorageStep step) {
    Ledger ledger = context.input().ledger();
    if (ledger.approvals().contains(ApprovalIds.idFor(step, ledger.revision()))
        && !canRestartBrick()) {
      builder.addWaiting(
          context.subject(),
          step.node(),
          new DeferredChange.Reason.Prerequisite("all bricks to be online and healed"));
    } else {
      builder.add(context.subject(), step);
    }
  }

  /** Asks every member, because only one may have seen yet that its brick has just stopped. */
  private boolean canRestartBrick() {
    return !context.isGlusterdRestartPending()
        && context.pool().members().stream()
            .allMatch(
                member ->
                    context
                        .pool()
                        .volume(member, context.spec().name())
                        .filter(
                            volume ->
                                volume.pendingHeals().equals(Fact.known(0))
                                    && volume.bricks().stream().allMatch(Brick::isOnline))
                        .isPresent());
  }
}
