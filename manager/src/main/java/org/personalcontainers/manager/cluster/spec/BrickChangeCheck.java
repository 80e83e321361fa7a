package org.personalcontainers.manager.cluster.spec;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.gluster.plan.BrickLayout;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;

/** Refuses a change that asks for new bricks which cannot be filled. */
record BrickChangeCheck(ApiContext context) {
  void check(ClusterState before, ClusterState after) {
    for (VolumeSpec volume : after.spec().storage().volumes().values()) {
      if (after.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Created created) {
        PlanningInput input = context.planningInput(after);
        BrickLayout layout = BrickLayout.of(input, volume, created);
        VolumeSpec old = before.spec().storage().volumes().get(volume.name());
        if (old == null
            || !layout.equals(BrickLayout.of(context.planningInput(before), old, created))) {
          check(input, layout, created);
        }
      }
    }
  }

  private void check(PlanningInput input, BrickLayout layout, VolumeRecord.Created created) {
    VolumeName volume = layout.spec().name();
    boolean hasArbiter = input.volume(volume).filter(actual -> actual.arbiters() > 0).isPresent();
    List<BrickLocation> replicas =
        created.bricks().subList(0, created.bricks().size() - (hasArbiter ? 1 : 0));
    List<NodeName> targets =
        layout.replicaNodes().stream()
            .filter(
                node ->
                    replicas.stream()
                        .noneMatch(
                            brick -> brick.node().equals(node) && layout.wants(brick, false)))
            .toList();
    if (targets.isEmpty()) {
      return;
    }
    BrickLocation source =
        replicas.stream()
            .filter(
                brick ->
                    created.brickChanges().isTrusted(brick) && mayBeIntact(input, volume, brick))
            .findFirst()
            .orElseThrow(
                () ->
                    ApiException.conflict(
                        "cannot create a new brick of volume \"%s\": no reachable node has a complete copy; nothing was changed"
                            .formatted(volume),
                        "start the nodes that have its bricks and mount their disks; for details, run: pcctl volume status"));
    measure(input, source.node(), source.path())
        .ifPresent(data -> targets.forEach(node -> checkSpace(input, layout.spec(), node, data)));
  }

  private static boolean mayBeIntact(PlanningInput input, VolumeName volume, BrickLocation brick) {
    return input
        .status(brick.node())
        .filter(
            status ->
                status
                    .bricks()
                    .ifKnown()
                    .map(roots -> isClaimed(roots.get(volume), brick))
                    .orElse(true))
        .isPresent();
  }

  private static boolean isClaimed(@Nullable BrickRootContent root, BrickLocation brick) {
    return root != null && root.bricks().get(brick.number()) instanceof BrickContent.Claimed;
  }

  private void checkSpace(
      PlanningInput input, VolumeSpec volume, NodeName node, DirectorySpace data) {
    Optional<HostPath> missingDisk =
        input
            .status(node)
            .flatMap(
                status ->
                    status.host().flatMap(host -> host.missingDisk(volume.brickRoot())).ifKnown())
            .flatMap(disk -> disk);
    if (missingDisk.isPresent()) {
      throw ApiException.conflict(
          "cannot create a brick of volume \"%s\" on %s: the disk for %s is not mounted; nothing was changed"
              .formatted(volume.name(), node, missingDisk.get()),
          "run on " + node + ": sudo mount " + missingDisk.get());
    }
    // A path that does not exist, so that the agent only looks up the free space.
    Optional<String> shortage =
        measure(input, node, volume.brickRoot().resolve("new")).flatMap(data::shortage);
    if (shortage.isPresent()) {
      throw ApiException.conflict(
          "not enough space for a brick of volume \"%s\" in %s on %s: %s; nothing was changed"
              .formatted(volume.name(), volume.bricks(), node, shortage.get()),
          "free some space on " + node + ", or mount a larger disk at " + volume.bricks());
    }
  }

  private Optional<DirectorySpace> measure(PlanningInput input, NodeName node, HostPath path) {
    return input
        .spec()
        .node(node)
        .filter(_ -> input.status(node).isPresent())
        .flatMap(spec -> context.measure(spec, path));
  }
}
