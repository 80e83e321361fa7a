package org.personalcontainers.manager.api;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.personalcontainers.core.api.VolumeList;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.MountStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.PeerId;

/** Builds the API representation of the volumes. */
record VolumeView(PlanningInput input) {
  VolumeList all() {
    return new VolumeList(
        input.spec().storage().volumes().values().stream().map(this::volume).toList());
  }

  private VolumeList.Volume volume(VolumeSpec volume) {
    Optional<GlusterVolume> observed = input.volume(volume.name());
    return new VolumeList.Volume(
        volume.name(),
        kind(volume, observed),
        volume.mount(),
        state(volume, observed),
        heals(observed),
        observed.map(this::bricks).orElseGet(() -> recordedBricks(volume.name())),
        mounts(volume));
  }

  /** Describes the observed layout, or the layout in the spec if the volume is not observed. */
  private String kind(VolumeSpec volume, Optional<GlusterVolume> observed) {
    if (isLocal(volume.name())) {
      return "local (not replicated)";
    }
    int arbiters = volume.arbiter().isPresent() ? 1 : 0;
    return observed
        .map(found -> replica(found.replicas() - found.arbiters(), found.arbiters()))
        .orElseGet(() -> replica(volume.replicas(), arbiters));
  }

  /**
   * Uses the ledger rather than the spec, because the cluster may have grown since the volume was
   * created.
   */
  private boolean isLocal(VolumeName name) {
    return volumeRecord(name)
        .map(VolumeRecord.Local.class::isInstance)
        .orElseGet(() -> input.spec().storage().driver() == StorageSpec.Driver.LOCAL);
  }

  private static String replica(int replicas, int arbiters) {
    return "replica " + replicas + (arbiters == 0 ? "" : " + arbiter");
  }

  private String state(VolumeSpec volume, Optional<GlusterVolume> observed) {
    if (isLocal(volume.name())) {
      return volumeRecord(volume.name()).isPresent() ? "local" : "pending";
    }
    return observed
        .map(found -> found.state().name().toLowerCase(Locale.ROOT))
        .orElseGet(() -> volumeRecord(volume.name()).isEmpty() ? "pending" : "unknown");
  }

  private static String heals(Optional<GlusterVolume> observed) {
    return observed
        .map(GlusterVolume::pendingHeals)
        .map(
            heals ->
                switch (heals) {
                  case Fact.Known<Integer>(Integer count) -> count + " pending";
                  case Fact.Unknown<Integer>(String reason) -> "unknown: " + reason;
                })
        .orElse("");
  }

  private List<VolumeList.Brick> bricks(GlusterVolume volume) {
    return volume.bricks().stream().map(this::brick).toList();
  }

  private VolumeList.Brick brick(Brick brick) {
    return new VolumeList.Brick(
        node(brick.host()), brick.path(), brick.state().name().toLowerCase(Locale.ROOT));
  }

  private NodeName node(PeerId peer) {
    return input.ledger().peers().entrySet().stream()
        .filter(known -> known.getValue().equals(peer))
        .map(known -> known.getKey())
        .findFirst()
        .orElse(new NodeName("unknown"));
  }

  private List<VolumeList.Brick> recordedBricks(VolumeName name) {
    return volumeRecord(name).map(VolumeView::recordedBricks).orElse(List.of());
  }

  private static List<VolumeList.Brick> recordedBricks(VolumeRecord volumeRecord) {
    return switch (volumeRecord) {
      case VolumeRecord.Pending(List<BrickLocation> bricks) -> bricks(bricks, "pending");
      case VolumeRecord.Created(var id, List<BrickLocation> bricks, var replacement) ->
          bricks(bricks, "unknown");
      case VolumeRecord.Local(var pending, var created) ->
          bricks(List.copyOf(created.values()), "created");
    };
  }

  private static List<VolumeList.Brick> bricks(List<BrickLocation> locations, String state) {
    return locations.stream()
        .map(location -> new VolumeList.Brick(location.node(), location.path(), state))
        .toList();
  }

  private Optional<VolumeRecord> volumeRecord(VolumeName name) {
    return Optional.ofNullable(input.ledger().volumes().get(name));
  }

  private List<VolumeList.NodeMount> mounts(VolumeSpec volume) {
    return input.spec().nodes().keySet().stream()
        .map(node -> new VolumeList.NodeMount(node, mountState(node, volume)))
        .toList();
  }

  private String mountState(NodeName node, VolumeSpec volume) {
    return input
        .status(node)
        .map(NodeStatus::mounts)
        .map(
            mounts ->
                switch (mounts) {
                  case Fact.Known<?> known ->
                      mounts
                          .ifKnown()
                          .flatMap(all -> Optional.ofNullable(all.get(volume.mount())))
                          .map(mount -> state(volume.mount(), mount))
                          .orElse("not mounted");
                  case Fact.Unknown<?>(String reason) -> "unknown: " + reason;
                })
        .orElse("unreachable");
  }

  String state(HostPath mountPoint, MountStatus mount) {
    if (mount.health() != MountStatus.Health.RESPONSIVE) {
      return mount.health().name().toLowerCase(Locale.ROOT);
    }
    return mount.tree() == MountStatus.Tree.INCOMPLETE && needsDirectoryTree(mountPoint)
        ? "mounted, directories pending"
        : "mounted";
  }

  private boolean needsDirectoryTree(HostPath mountPoint) {
    return input.spec().storage().volumes().values().stream()
        .filter(volume -> volume.tree() != VolumeSpec.Layout.NONE)
        .anyMatch(volume -> volume.mount().equals(mountPoint));
  }
}
