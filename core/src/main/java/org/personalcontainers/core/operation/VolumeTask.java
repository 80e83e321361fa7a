package org.personalcontainers.core.operation;

import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/** The operations on a Gluster volume and its bricks. */
public sealed interface VolumeTask extends OperationTask {
  /**
   * Heals a volume and waits until no file is pending.
   *
   * @param full whether to check all files, and not only those that Gluster knows to be outdated
   */
  record HealFiles(VolumeName name, boolean full) implements VolumeTask {
    @Override
    public String description() {
      return (full ? "fully heal volume " : "heal volume ") + name;
    }
  }

  /**
   * Saves the versions of files in split-brain that are not kept, and then overwrites them.
   *
   * @param saveAs the name of the directory for the saved versions
   */
  record ResolveSplitBrain(VolumeName name, String saveAs, List<SplitBrainChoice> files)
      implements VolumeTask {
    public ResolveSplitBrain {
      files = List.copyOf(files);
    }

    @Override
    public String description() {
      return "resolve split-brain in volume " + name;
    }

    @Override
    public OperationTask forHistory() {
      return new ResolveSplitBrain(name, saveAs, List.of());
    }
  }

  /** Deletes a volume that is no longer in the spec, with all its data. */
  record DeleteVolume(VolumeName name) implements VolumeTask {
    @Override
    public String description() {
      return "delete volume " + name;
    }
  }

  /**
   * Turns a local volume into a replicated one. The running operation is the operator's approval of
   * one restart of the services that use it.
   *
   * @param source the node whose directory becomes the first brick
   * @param directories each node's local directory; none of them is deleted
   */
  record ReplicateVolume(
      VolumeName name, NodeName source, SortedMap<NodeName, HostPath> directories)
      implements VolumeTask {
    public ReplicateVolume {
      directories = SortedCopies.copy(directories);
    }

    @Override
    public String description() {
      return "replicate volume " + name;
    }
  }

  /**
   * Adds, moves and removes bricks until the volume matches the spec.
   *
   * @param before the bricks at the start, to report the directories that are no longer used
   */
  record ChangeBricks(VolumeName name, List<BrickLocation> before) implements VolumeTask {
    public ChangeBricks {
      before = List.copyOf(before);
    }

    @Override
    public String description() {
      return "change the bricks of volume " + name;
    }
  }
}
