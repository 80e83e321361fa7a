package org.personalcontainers.manager.monitoring.status;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.storage.VolumeList.BrickState;
import org.personalcontainers.core.api.storage.VolumeList.MountState;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/** Builds the API representation of the volumes. */
public record VolumeListBuilder(PlanningInput input, List<Finding> findings) {
  public VolumeListBuilder(PlanningInput input) {
    this(input, List.of());
  }

  public VolumeList all() {
    return new VolumeList(
        input.spec().storage().volumes().values().stream().map(this::volume).toList(), List.of());
  }

  private VolumeList.Volume volume(VolumeSpec volume) {
    Optional<GlusterVolume> observed = input.volume(volume.name());
    return new VolumeList.Volume(
        volume.name(),
        replication(volume, observed),
        volume.mount(),
        state(volume, observed),
        observed.map(GlusterVolume::pendingHeals),
        observed.map(this::bricks).orElseGet(() -> recordedBricks(volume.name())),
        input.spec().nodes().keySet().stream().map(node -> mount(node, volume.mount())).toList(),
        findings.stream()
            .filter(
                finding -> finding.subject().equals(EventSubject.Kind.VOLUME.named(volume.name())))
            .map(Finding::code)
            .toList());
  }

  /** Describes the observed layout, or the layout in the spec if the volume is not observed. */
  private Optional<VolumeList.Replication> replication(
      VolumeSpec volume, Optional<GlusterVolume> observed) {
    if (isLocal(volume.name())) {
      return Optional.empty();
    }
    int arbiters = volume.arbiter().isPresent() ? 1 : 0;
    return observed
        .map(found ->
            new VolumeList.Replication(found.replicas() - found.arbiters(), found.arbiters()))
        .or(() -> Optional.of(new VolumeList.Replication(volume.replicas(), arbiters)));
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

  private VolumeList.State state(VolumeSpec volume, Optional<GlusterVolume> observed) {
    boolean recorded = volumeRecord(volume.name()).isPresent();
    if (isLocal(volume.name())) {
      return recorded ? VolumeList.State.LOCAL : VolumeList.State.PENDING;
    }
    return observed
        .map(found ->
            switch (found.state()) {
              case CREATED -> VolumeList.State.CREATED;
              case STARTED -> VolumeList.State.STARTED;
              case STOPPED -> VolumeList.State.STOPPED;
            })
        .orElse(recorded ? VolumeList.State.UNKNOWN : VolumeList.State.PENDING);
  }

  private List<VolumeList.Brick> bricks(GlusterVolume volume) {
    return volume.bricks().stream().map(this::brick).toList();
  }

  private VolumeList.Brick brick(Brick brick) {
    return new VolumeList.Brick(
        node(brick.host()),
        brick.path(),
        isEmptied(brick)
            ? BrickState.EMPTIED
            : switch (brick.state()) {
              case ONLINE -> BrickState.ONLINE;
              case OFFLINE -> BrickState.OFFLINE;
              case UNKNOWN -> BrickState.UNKNOWN;
            });
  }

  private boolean isEmptied(Brick brick) {
    EventSubject subject = EventSubject.brick(node(brick.host()), brick.path());
    return findings.stream()
        .anyMatch(
            finding -> finding.code() == FindingCode.BRICK_EMPTIED && finding.concerns(subject));
  }

  private NodeName node(PeerId peer) {
    return input.ledger().peers().entrySet().stream()
        .filter(known -> known.getValue().equals(peer))
        .map(known -> known.getKey())
        .findFirst()
        .orElse(new NodeName("unknown"));
  }

  private List<VolumeList.Brick> recordedBricks(VolumeName name) {
    return volumeRecord(name).map(VolumeListBuilder::recordedBricks).orElse(List.of());
  }

  private static List<VolumeList.Brick> recordedBricks(VolumeRecord volumeRecord) {
    return switch (volumeRecord) {
      case VolumeRecord.Pending(List<BrickLocation> bricks) -> bricks(bricks, BrickState.PENDING);
      case VolumeRecord.Created(_, List<BrickLocation> bricks, _, _) ->
          bricks(bricks, BrickState.UNKNOWN);
      case VolumeRecord.Local(var pending, var created) ->
          bricks(List.copyOf(created.values()), BrickState.CREATED);
    };
  }

  private static List<VolumeList.Brick> bricks(List<BrickLocation> locations, BrickState state) {
    return locations.stream()
        .map(location -> new VolumeList.Brick(location.node(), location.path(), state))
        .toList();
  }

  private Optional<VolumeRecord> volumeRecord(VolumeName name) {
    return Optional.ofNullable(input.ledger().volumes().get(name));
  }

  private VolumeList.NodeMount mount(NodeName node, HostPath mountPoint) {
    Optional<NodeStatus> status = input.status(node);
    if (status.isEmpty()) {
      return new VolumeList.NodeMount(node, MountState.UNREACHABLE, Optional.empty());
    }
    Fact<MountState> state =
        status
            .get()
            .mounts()
            .map(all ->
                Optional.ofNullable(all.get(mountPoint))
                    .map(mount -> state(mountPoint, mount))
                    .orElse(MountState.NOT_MOUNTED));
    return switch (state) {
      case Fact.Known<MountState>(MountState known) ->
          new VolumeList.NodeMount(node, known, Optional.empty());
      case Fact.Unknown<MountState>(String reason) ->
          new VolumeList.NodeMount(node, MountState.UNKNOWN, Optional.of(reason));
    };
  }

  MountState state(HostPath mountPoint, MountStatus mount) {
    return switch (mount.health()) {
      case SLOW -> MountState.SLOW;
      case DISCONNECTED -> MountState.DISCONNECTED;
      case DEAD -> MountState.DEAD;
      case RESPONSIVE ->
          mount.tree() == MountStatus.Tree.INCOMPLETE && needsDirectoryTree(mountPoint)
              ? MountState.DIRECTORIES_PENDING
              : MountState.MOUNTED;
    };
  }

  private boolean needsDirectoryTree(HostPath mountPoint) {
    return input.spec().storage().volumes().values().stream()
        .filter(volume -> volume.tree() != VolumeSpec.Layout.NONE)
        .anyMatch(volume -> volume.mount().equals(mountPoint));
  }
}
