package org.personalcontainers.agent.executor;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/**
 * Executes storage steps that affect only this node: its Gluster peer ID, brick directories and
 * mounts.
 */
record NodeStorageStepExecutor(GlusterDaemon gluster, HostSystem host) {
  StepResult restorePeer(GlusterdStep.RestorePeer step) {
    return StepResults.ifKnown(gluster.pool(), pool -> restorePeer(step, pool));
  }

  private StepResult restorePeer(GlusterdStep.RestorePeer step, GlusterPool pool) {
    if (pool.self().equals(step.restored())) {
      return StepResults.done();
    }
    if (!pool.self().equals(step.found())) {
      return StepResults.stale(
          "this node has Gluster peer ID " + pool.self() + ", expected " + step.found());
    }
    return StepResults.from(
        gluster.restore(step.restored()),
        "find out why Gluster peer "
            + step.found()
            + " already has other peers or volumes (gluster pool list)");
  }

  StepResult resetPeer(GlusterdStep.ResetPeer step) {
    return StepResults.ifKnown(
        gluster.pool(),
        pool ->
            pool.self().equals(step.expected())
                ? resetIfVolumesMatch(step)
                : StepResults.stale(
                    "this node has Gluster peer ID %s, expected %s"
                        .formatted(pool.self(), step.expected())));
  }

  private StepResult resetIfVolumesMatch(GlusterdStep.ResetPeer step) {
    return StepResults.ifKnown(
        gluster.volumes(),
        volumes ->
            step.volumes().containsAll(volumes.keySet())
                ? StepResults.from(gluster.reset())
                : StepResults.stale(
                    "Gluster on this node has unexpected volumes: "
                        + volumes.keySet().stream()
                            .map(Object::toString)
                            .collect(Collectors.joining(", "))));
  }

  StepResult completeHandshake(GlusterdStep.CompleteHandshake step) {
    return StepResults.ifKnown(
        gluster.pool(), pool -> completeHandshake(step, pool.peers().get(step.expected())));
  }

  private StepResult completeHandshake(
      GlusterdStep.CompleteHandshake step, @Nullable GlusterPeer peer) {
    if (peer == null) {
      return StepResults.stale(
          "Gluster on this node no longer knows peer %s (UUID %s), so there is no handshake to complete"
              .formatted(step.peer(), step.expected()));
    }
    return switch (peer.state()) {
      case IN_CLUSTER, REJECTED -> StepResults.done();
      case JOINING, LEAVING ->
          StepResults.stale("Gluster peer " + step.peer() + " is joining or leaving the pool");
      case HANDSHAKE_INTERRUPTED -> StepResults.from(gluster.completeHandshake(step.expected()));
    };
  }

  StepResult createBrick(StorageStep.CreateBrick step) {
    return StepResults.ifKnown(host.bricks(), roots -> createBrick(step, roots));
  }

  private StepResult createBrick(
      StorageStep.CreateBrick step, SortedMap<VolumeName, BrickRootContent> roots) {
    BrickLocation location = step.location();
    BrickRootContent root = roots.get(step.volume());
    BrickId marker = root == null ? null : root.markers().get(location.number());
    boolean hasDirectory = root != null && root.bricks().containsKey(location.number());
    if (location.id().equals(marker) && hasDirectory) {
      return StepResults.done();
    }
    boolean conflict = marker == null ? hasDirectory : !location.id().equals(marker);
    return conflict
        ? StepResults.stale(location.path() + " already exists and is not brick " + location.id())
        : StepResults.from(host.createBrick(step.volume(), location));
  }

  StepResult startBrick(GlusterdStep.StartBrick step) {
    return StepResults.ifKnown(gluster.pool(), pool -> startBrick(step, pool.self()));
  }

  private StepResult startBrick(GlusterdStep.StartBrick step, PeerId self) {
    return StepResults.ifKnown(
        gluster.volumes(), volumes -> startBrick(step, self, volumes.get(step.volume())));
  }

  private StepResult startBrick(
      GlusterdStep.StartBrick step, PeerId self, @Nullable GlusterVolume volume) {
    if (volume == null || !volume.id().equals(step.expected())) {
      return StepResults.stale(
          "volume " + step.volume() + " with ID " + step.expected() + " does not exist");
    }
    boolean isDown =
        volume.bricks().stream()
            .anyMatch(brick -> brick.host().equals(self) && brick.state() == Brick.State.OFFLINE);
    return isDown ? StepResults.from(gluster.startLocalBrick(step.volume())) : StepResults.done();
  }

  StepResult mountVolume(MountStep.MountVolume step) {
    return StepResults.ifKnown(host.mounts(), mounts -> mountVolume(step, mounts));
  }

  private StepResult mountVolume(
      MountStep.MountVolume step, SortedMap<HostPath, MountStatus> mounts) {
    MountStatus mount = mounts.get(step.mountPoint());
    boolean isMounted =
        mount != null && mount.source().equals(step.source()) && mount.isResponsive();
    return isMounted
        ? StepResults.done()
        : StepResults.from(
            host.mount(step.volume(), step.mountPoint(), step.source(), step.servers()),
            "check what is mounted at " + step.mountPoint() + " (findmnt) and unmount it");
  }

  StepResult unmountDirectory(MountStep.UnmountDirectory step) {
    return StepResults.from(host.unmountDirectory(step.mountPoint(), step.directory()));
  }

  StepResult switchMount(MountStep.SwitchMount step) {
    return StepResults.from(
        host.switchMount(step.volume(), step.mountPoint(), step.directory(), step.servers()));
  }

  StepResult adoptMount(MountStep.AdoptMount step) {
    return ifAdoptionIs(
        MountStatus.Adoption.UNMANAGED,
        step.mountPoint(),
        () ->
            host.mount(
                step.volume(),
                step.mountPoint(),
                new MountStatus.Source.Volume(step.volume()),
                step.servers()));
  }

  StepResult completeAdoption(MountStep.CompleteAdoption step) {
    return ifAdoptionIs(
        MountStatus.Adoption.UNIT_INSTALLED,
        step.mountPoint(),
        () -> host.completeAdoption(step.volume(), step.mountPoint()));
  }

  private StepResult ifAdoptionIs(
      MountStatus.Adoption expected, HostPath mountPoint, Supplier<DaemonResult> action) {
    return StepResults.ifKnown(
        host.mounts(),
        mounts ->
            Optional.ofNullable(mounts.get(mountPoint))
                    .flatMap(MountStatus::adoption)
                    .equals(Optional.of(expected))
                ? StepResults.from(action.get())
                : StepResults.stale("the mount at " + mountPoint + " has changed"));
  }

  StepResult createDirectories(MountStep.CreateDirectories step) {
    return StepResults.ifKnown(
        host.mounts(), mounts -> createDirectories(step, mounts.get(step.mountPoint())));
  }

  /** Requires a mount, because directories that are created underneath it would be hidden later. */
  private StepResult createDirectories(
      MountStep.CreateDirectories step, @Nullable MountStatus mount) {
    if (mount == null) {
      return StepResults.retry("nothing is mounted at " + step.mountPoint());
    }
    if (!mount.isResponsive()) {
      return StepResults.retry("the mount at " + step.mountPoint() + " is not responding");
    }
    return mount.tree() == MountStatus.Tree.COMPLETE
        ? StepResults.done()
        : StepResults.from(host.createStandardDirectories(step.mountPoint(), step.tree()));
  }
}
