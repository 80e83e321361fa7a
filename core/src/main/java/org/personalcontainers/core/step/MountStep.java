package org.personalcontainers.core.step;

import static org.personalcontainers.core.step.StoragePredictions.mountAt;
import static org.personalcontainers.core.step.StoragePredictions.withMount;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** A step that needs the lock of a volume's mount on its node. */
public sealed interface MountStep extends StorageStep {
  VolumeName volume();

  @Override
  default Set<StepLock> locks() {
    return Set.of(StepLock.on(StepLock.Kind.MOUNT, volume()));
  }

  /**
   * Mounts a volume. The mount waits for its source, Docker waits for the mount, and the mount
   * point is not writable while unmounted.
   */
  record MountVolume(
      NodeName node,
      VolumeName volume,
      HostPath mountPoint,
      MountStatus.Source source,
      List<NodeName> servers)
      implements MountStep {
    public MountVolume {
      servers = List.copyOf(servers);
    }

    @Override
    public String action() {
      return "mount volume "
          + volume
          + " at "
          + mountPoint
          + (source instanceof MountStatus.Source.Directory
              ? " (not shared with other nodes)"
              : "");
    }

    /** Directories that other nodes created in a replicated volume are visible immediately. */
    @Override
    public void predict(PredictedState state) {
      var complete =
          new MountStatus(source, MountStatus.Health.RESPONSIVE, MountStatus.Tree.COMPLETE);
      boolean hasDirectories =
          source instanceof MountStatus.Source.Volume
              && state.statuses().values().stream()
                  .anyMatch(status -> mountAt(status, mountPoint).equals(Optional.of(complete)));
      MountStatus.Tree tree =
          hasDirectories ? MountStatus.Tree.COMPLETE : MountStatus.Tree.INCOMPLETE;
      state.update(node, status -> withMount(status, mountPoint, source, tree));
    }
  }

  /** Unmounts a local directory, so that no new container uses it. Running containers keep it. */
  record UnmountDirectory(NodeName node, VolumeName volume, HostPath mountPoint, HostPath directory)
      implements MountStep {
    @Override
    public String action() {
      return "unmount directory " + directory + " from " + mountPoint + " (its files are kept)";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateMounts(node, all -> SortedCopies.without(all, mountPoint));
    }
  }

  /**
   * Mounts a replicated volume in place of a local directory, and restarts the containers that use
   * the directory.
   */
  record SwitchMount(
      NodeName node,
      VolumeName volume,
      HostPath mountPoint,
      HostPath directory,
      List<NodeName> servers)
      implements MountStep {
    public SwitchMount {
      servers = List.copyOf(servers);
    }

    @Override
    public Impact impact() {
      return Impact.DISRUPTIVE;
    }

    @Override
    public String action() {
      return "mount volume %s at %s and restart the containers that use it"
          .formatted(volume, mountPoint);
    }

    @Override
    public void predict(PredictedState state) {
      MountStatus.Source source = new MountStatus.Source.Volume(volume);
      state.update(
          node, status -> withMount(status, mountPoint, source, MountStatus.Tree.COMPLETE));
    }
  }

  /** Installs the mount unit for a volume that was mounted by hand. The volume stays mounted. */
  record AdoptMount(NodeName node, VolumeName volume, HostPath mountPoint, List<NodeName> servers)
      implements MountStep {
    public AdoptMount {
      servers = List.copyOf(servers);
    }

    @Override
    public String action() {
      return "replace the fstab entry for " + mountPoint + " with a mount unit, without unmounting";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateMount(
          node,
          mountPoint,
          mount -> mount.withAdoption(Optional.of(MountStatus.Adoption.UNIT_INSTALLED)));
    }
  }

  /** Applies the settings that an adopted mount and brick would otherwise get at the next boot. */
  record CompleteAdoption(NodeName node, VolumeName volume, HostPath mountPoint)
      implements MountStep {
    @Override
    public Impact impact() {
      return Impact.DEFERRABLE;
    }

    @Override
    public String action() {
      return "remount %s with nosuid,nodev and restart any brick of %s behind the firewall"
          .formatted(mountPoint, volume);
    }

    @Override
    public void predict(PredictedState state) {
      state.updateMount(node, mountPoint, mount -> mount.withAdoption(Optional.empty()));
    }
  }

  /** Creates the standard directories in a volume, with their owners and modes. */
  record CreateDirectories(
      NodeName node, VolumeName volume, HostPath mountPoint, VolumeSpec.Layout tree)
      implements MountStep {
    @Override
    public String action() {
      return "create the standard directories in " + mountPoint;
    }

    /** In a replicated volume, one node creates the directories for all nodes. */
    @Override
    public void predict(PredictedState state) {
      MountStatus.Source source = mountAt(state.status(node), mountPoint).orElseThrow().source();
      UnaryOperator<NodeStatus> create =
          status ->
              mountAt(status, mountPoint).filter(mount -> mount.source().equals(source)).isPresent()
                  ? withMount(status, mountPoint, source, MountStatus.Tree.COMPLETE)
                  : status;
      switch (source) {
        case MountStatus.Source.Volume _ -> state.updateAll(create);
        case MountStatus.Source.Directory _ -> state.update(node, create);
        case MountStatus.Source.Other _ -> {}
      }
    }
  }
}
