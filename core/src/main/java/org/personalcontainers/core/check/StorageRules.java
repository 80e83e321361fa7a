package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.PlanInvariant.ID_MISMATCH;
import static org.personalcontainers.core.check.PlanInvariant.INVALID_MOUNT;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** Checks that storage steps match the observed state and IDs. */
final class StorageRules {
  private final ValidationContext context;
  private final ViolationCollector violations;
  private final BrickRules bricks;

  StorageRules(ValidationContext context, ViolationCollector violations) {
    this.context = context;
    this.violations = violations;
    this.bricks = new BrickRules(context, violations);
  }

  void check(StorageStep step, NodeStatus status) {
    switch (step) {
      case PoolStep transaction -> checkPool(transaction, status);
      case GlusterdStep.ResetLostNode reset -> new RecoveryRules(context, violations).check(reset);
      case GlusterdStep.RestorePeer restore -> checkRestore(restore, status);
      case GlusterdStep.ResetPeer reset ->
          new PeerResetRules(context, violations).check(reset, status);
      case GlusterdStep.CompleteHandshake complete -> checkHandshake(complete, status);
      case StorageStep.CreateBrick createBrick ->
          bricks.checkNew(createBrick, createBrick.volume(), createBrick.location());
      case GlusterdStep.StartBrick start ->
          violations.requireKnown(status.bricks(), "brick status", start);
      case MountStep.MountVolume mount -> checkMount(mount, status);
      case MountStep.UnmountDirectory unmount ->
          new ReplicationRules(context, violations).check(unmount);
      case MountStep.SwitchMount change ->
          new ReplicationRules(context, violations).check(change, isStarted(change.volume()));
      case MountStep.AdoptMount adopt ->
          checkAdoption(
              adopt,
              status,
              adopt.mountPoint(),
              new MountStatus.Source.Volume(adopt.volume()),
              MountStatus.Adoption.UNMANAGED);
      case MountStep.CompleteAdoption complete ->
          checkAdoption(
              complete,
              status,
              complete.mountPoint(),
              new MountStatus.Source.Volume(complete.volume()),
              MountStatus.Adoption.UNIT_INSTALLED);
      case MountStep.CreateDirectories directories -> checkDirectories(directories, status);
    }
  }

  private void checkPool(PoolStep step, NodeStatus status) {
    new PoolRules(context, violations).check(step, status);
    switch (step) {
      case PoolStep.ProbePeer probe -> new PeerProbeRules(context, violations).check(probe, status);
      case VolumeStep.CreateVolume create -> checkCreate(create, status);
      case VolumeStep.ConvertDirectory convert ->
          new ReplicationRules(context, violations).check(convert, status);
      case VolumeStep.DeleteIncompleteVolume delete -> checkDelete(delete, status);
      case VolumeStep.DeleteVolume delete ->
          requireVolume(delete, status, delete.volume(), delete.expected());
      case VolumeStep.SetVolumeOptions set ->
          requireVolume(set, status, set.volume(), set.expected());
      case VolumeStep.StartVolume start ->
          requireVolume(start, status, start.volume(), start.expected());
      case VolumeStep.HealVolume heal ->
          requireVolume(heal, status, heal.volume(), heal.expected());
      case BrickStep.AddBricks add -> {
        requireVolume(add, status, add.volume(), add.expected());
        new BrickSetRules(context, violations).check(add);
      }
      case BrickStep.RemoveBricks remove -> {
        requireVolume(remove, status, remove.volume(), remove.expected());
        new BrickSetRules(context, violations).check(remove, status);
      }
      case PoolStep.DetachPeer detach ->
          new BrickSetRules(context, violations)
              .checkDetach(detach, detach.peer(), detach.expected());
      case BrickStep.ReplaceBrick replace -> {
        requireVolume(replace, status, replace.volume(), replace.expected());
        bricks.checkUnused(replace, replace.volume(), replace.newBrick());
        bricks.checkLost(replace, replace.volume(), replace.oldBrick());
        if (replace.loss() == BrickStep.ReplaceBrick.Loss.NONE) {
          bricks.checkBlank(replace, replace.volume(), replace.oldBrick());
        }
      }
    }
  }

  private void checkCreate(VolumeStep.CreateVolume create, NodeStatus status) {
    violations.requireKnown(status.volumes(), "volume list", create);
    for (NodeStatus reporter : context.statuses()) {
      if (ValidationContext.volume(reporter, create.volume()).isPresent()) {
        violations.add(
            PlanInvariant.CREATED_TWICE, create, reporter.node() + " already has this volume");
      }
    }
    for (BrickLocation brick : create.bricks()) {
      bricks.checkUnused(create, create.volume(), brick);
    }
  }

  private void checkDelete(VolumeStep.DeleteIncompleteVolume delete, NodeStatus status) {
    requireVolume(delete, status, delete.volume(), delete.expected());
    bricks.checkUnused(delete, delete.volume(), delete.emptyBrick());
    if (ValidationContext.volume(status, delete.volume())
        .filter(volume -> volume.state() != GlusterVolume.State.CREATED)
        .isPresent()) {
      violations.add(
          PlanInvariant.BRICK_MAY_HOLD_DATA, delete, "the volume has been started before");
    }
  }

  private void requireVolume(
      StorageStep step, NodeStatus status, VolumeName name, VolumeId expected) {
    if (violations.requireKnown(status.volumes(), "volume list", step).isEmpty()) {
      return;
    }
    Optional<GlusterVolume> reported = ValidationContext.volume(status, name);
    if (reported.isEmpty()) {
      violations.add(
          PlanInvariant.PRECONDITION_NOT_MET, step, step.node() + " has no volume " + name);
    } else if (!reported.get().id().equals(expected)) {
      violations.add(ID_MISMATCH, step, step.node() + " reports volume ID " + reported.get().id());
    }
  }

  /**
   * Only an interrupted handshake can be completed, not one that was rejected or is in progress.
   */
  private void checkHandshake(GlusterdStep.CompleteHandshake complete, NodeStatus status) {
    Optional<GlusterPool> pool = violations.requireKnown(status.pool(), "pool status", complete);
    boolean interrupted =
        pool.map(reported -> reported.peers().get(complete.expected()))
            .filter(peer -> peer.state() == GlusterPeer.State.HANDSHAKE_INTERRUPTED)
            .isPresent();
    if (pool.isPresent() && !interrupted) {
      violations.add(
          PlanInvariant.PRECONDITION_NOT_MET,
          complete,
          "the handshake with " + complete.peer() + " was not interrupted");
    }
  }

  /** Only a daemon without peers and volumes can change its UUID. */
  private void checkRestore(GlusterdStep.RestorePeer restore, NodeStatus status) {
    Optional<GlusterPool> pool = violations.requireKnown(status.pool(), "pool status", restore);
    if (pool.isPresent() && !pool.get().self().equals(restore.found())) {
      violations.add(ID_MISMATCH, restore, "its peer UUID is " + pool.get().self());
    }
    if (pool.isPresent() && !pool.get().peers().isEmpty()) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, restore, restore.node() + " has peers");
    }
    var volumes = violations.requireKnown(status.volumes(), "volume list", restore);
    if (volumes.isPresent() && !volumes.get().isEmpty()) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, restore, restore.node() + " has volumes");
    }
  }

  private void checkMount(MountStep.MountVolume mount, NodeStatus status) {
    violations
        .requireKnown(status.mounts(), "mount status", mount)
        .map(mounts -> mounts.get(mount.mountPoint()))
        .filter(existing -> existing.health() != MountStatus.Health.DEAD)
        .ifPresent(_ -> violations.add(INVALID_MOUNT, mount, "the existing mount is not dead"));
    boolean available =
        switch (mount.source()) {
          case MountStatus.Source.Volume(VolumeName name) ->
              name.equals(mount.volume()) && isStarted(mount.volume());
          case MountStatus.Source.Directory(HostPath path) ->
              isRecordedDirectory(mount.node(), mount.volume(), path);
          case MountStatus.Source.Other other -> false;
        };
    if (!available) {
      violations.add(INVALID_MOUNT, mount, "the mount source was not observed as available");
    }
  }

  private void checkAdoption(
      StorageStep step,
      NodeStatus status,
      HostPath mountPoint,
      MountStatus.Source source,
      MountStatus.Adoption expected) {
    if (violations
        .requireKnown(status.mounts(), "mount status", step)
        .map(mounts -> mounts.get(mountPoint))
        .filter(mount ->
            mount.source().equals(source) && mount.adoption().equals(Optional.of(expected)))
        .isEmpty()) {
      violations.add(INVALID_MOUNT, step, "the mount was not observed as " + expected);
    }
  }

  /** Returns whether the volume is started and has the recorded ID. */
  private boolean isStarted(VolumeName name) {
    if (context.ledger().volumes().get(name) instanceof VolumeRecord.Created created) {
      for (NodeStatus reporter : context.statuses()) {
        Optional<GlusterVolume> reported = ValidationContext.volume(reporter, name);
        if (reported.isPresent()
            && reported.get().id().equals(created.id())
            && reported.get().state() == GlusterVolume.State.STARTED) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether the path is the node's recorded directory and has the right marker. */
  private boolean isRecordedDirectory(NodeName node, VolumeName volume, HostPath path) {
    return context.ledger().volumes().get(volume) instanceof VolumeRecord.Local local
        && (isRecordedDirectory(volume, path, local.created().get(node))
            || isRecordedDirectory(volume, path, local.pending().get(node)));
  }

  private boolean isRecordedDirectory(
      VolumeName volume, HostPath path, @Nullable BrickLocation location) {
    return location != null && location.path().equals(path) && context.isCreated(volume, location);
  }

  private void checkDirectories(MountStep.CreateDirectories directories, NodeStatus status) {
    Optional<SortedMap<HostPath, MountStatus>> mounts =
        violations.requireKnown(status.mounts(), "mount status", directories);
    if (mounts.isPresent() && !isMounted(mounts.get(), directories)) {
      violations.add(
          INVALID_MOUNT,
          directories,
          directories.volume() + " is not mounted at " + directories.mountPoint());
    }
  }

  private boolean isMounted(
      SortedMap<HostPath, MountStatus> mounts, MountStep.CreateDirectories directories) {
    return mounts.get(directories.mountPoint())
            instanceof MountStatus(MountStatus.Source source, var health, _, _)
        && health == MountStatus.Health.RESPONSIVE
        && switch (source) {
          case MountStatus.Source.Volume(VolumeName name) -> name.equals(directories.volume());
          case MountStatus.Source.Directory(HostPath path) ->
              isRecordedDirectory(directories.node(), directories.volume(), path);
          case MountStatus.Source.Other other -> false;
        };
  }

  /**
   * Checks that a peer is only reset if it belongs to the cluster's pool and another peer has the
   * same volumes.
   */
  private record PeerResetRules(ValidationContext context, ViolationCollector violations) {
    void check(GlusterdStep.ResetPeer reset, NodeStatus status) {
      Optional<GlusterPool> pool = violations.requireKnown(status.pool(), "pool status", reset);
      if (pool.isPresent()) {
        checkPool(reset, pool.get());
      }
      var volumes = violations.requireKnown(status.volumes(), "volume list", reset);
      if (volumes.isPresent() && !reset.volumes().containsAll(volumes.get().keySet())) {
        violations.add(ID_MISMATCH, reset, "it has volumes " + volumes.get().keySet());
      }
      if (volumes.isPresent() && !isKnownToOtherPeer(reset.node(), volumes.get())) {
        violations.add(
            PlanInvariant.POOL_QUORUM_UNCERTAIN,
            reset,
            "no peer with quorum has all of its volumes");
      }
    }

    private void checkPool(GlusterdStep.ResetPeer reset, GlusterPool pool) {
      if (!pool.self().equals(reset.expected())) {
        violations.add(ID_MISMATCH, reset, "its peer UUID is " + pool.self());
      }
      for (PeerId peer : pool.peers().keySet()) {
        if (!context.ledger().peers().containsValue(peer)) {
          violations.add(ID_MISMATCH, reset, "it has peer " + peer + ", which belongs to no node");
        }
      }
    }

    /** Returns whether another peer has quorum and reports the same volumes. */
    private boolean isKnownToOtherPeer(NodeName node, Map<VolumeName, GlusterVolume> volumes) {
      for (NodeStatus other : context.statuses()) {
        if (!other.node().equals(node) && hasQuorum(other) && hasAllVolumes(other, volumes)) {
          return true;
        }
      }
      return false;
    }

    private boolean hasQuorum(NodeStatus other) {
      return other.pool() instanceof Fact.Known<GlusterPool>(GlusterPool pool)
          && context.isRecorded(other.node(), pool.self())
          && 2 * PoolRules.connected(pool) > pool.peers().size() + 1;
    }

    private static boolean hasAllVolumes(NodeStatus other, Map<VolumeName, GlusterVolume> volumes) {
      for (GlusterVolume volume : volumes.values()) {
        boolean known =
            ValidationContext.volume(other, volume.name())
                .filter(v -> v.id().equals(volume.id()))
                .isPresent();
        if (!known) {
          return false;
        }
      }
      return true;
    }
  }
}
