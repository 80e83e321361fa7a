package org.personalcontainers.gluster.plan;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.VolumeName;

/** Plans the trusted storage pool, then its volumes, then their mounts on every node. */
public final class GlusterPlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    reportUnlisted(input, builder);
    ReplicationPlanner.failAbandoned(input, builder);
    HealOperationPlanner.plan(input, builder);
    List<VolumeSpec> volumes =
        input.spec().storage().volumes().values().stream()
            .filter(volume -> isReplicated(input, volume))
            .toList();
    PoolView pool = new PoolView(input);
    if (volumes.isEmpty()) {
      new BrickOperationPlanner(input, pool, builder).planRunning(List.of());
      return;
    }
    VolumeRecoveryPlanner recovery = new VolumeRecoveryPlanner(input, pool, builder);
    if (recovery.awaitIsolation()) {
      return;
    }
    recovery.detachLostPeers();
    new PeeringPlanner(input, pool, builder).plan();
    List<VolumeContext> contexts =
        volumes.stream().map(volume -> new VolumeContext(input, pool, volume)).toList();
    List<VolumeContext> available = new ArrayList<>();
    for (VolumeContext context : contexts) {
      if (!recovery.plan(context)) {
        planVolume(context, builder);
        available.add(context);
      }
      new MountPlanner(input, builder).plan(context, ReplicationPlanner.plan(context, builder));
    }
    new BrickOperationPlanner(input, pool, builder).plan(available);
    contexts.forEach(context -> heal(context, builder));
  }

  /**
   * A volume that was created as replicated is maintained even if the storage driver has changed.
   */
  private static boolean isReplicated(PlanningInput input, VolumeSpec volume) {
    return input.spec().storage().driver() == StorageSpec.Driver.GLUSTER
        || input.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Created;
  }

  private static void reportUnlisted(PlanningInput input, PlanBuilder builder) {
    for (VolumeName volume : input.ledger().volumes().keySet()) {
      if (!input.spec().storage().volumes().containsKey(volume)
          && input.ledger().operations().runningOn(volume).isEmpty()) {
        builder.addWaiting(
            PlanSubject.Kind.VOLUME.named(volume),
            new Reason.Advisory(
                input.ledger().operations().isPartlyDeleted(volume)
                    ? "the deletion of the volume did not finish, so its files may be partly deleted"
                    : "the volume is not in cluster.yml, but its files are kept",
                "delete them with: pcctl volume rm " + volume));
      }
    }
  }

  /** Creates or maintains one replicated volume, depending on its ledger record. */
  private static void planVolume(VolumeContext context, PlanBuilder builder) {
    switch (context.input().ledger().volumes().get(context.spec().name())) {
      case null -> new VolumeCreationPlanner(context, builder).chooseLocations();
      case VolumeRecord.Pending pending ->
          new VolumeCreationPlanner(context, builder).createPending(pending);
      case VolumeRecord.Created created ->
          new VolumeRepairPlanner(context, created, builder).plan();
      case VolumeRecord.Local local -> {}
    }
  }

  /** Planned last, because the heal step may have to be repeated many times. */
  private static void heal(VolumeContext context, PlanBuilder builder) {
    if (context.input().ledger().volumes().get(context.spec().name())
        instanceof VolumeRecord.Created created) {
      new VolumeRepairPlanner(context, created, builder).heal();
    }
  }
}
