package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/**
 * A long-running program that an agent runs for an operation. It must be safe to run again after it
 * was interrupted at any point. {@code JobResults} has the types of the results.
 */
public sealed interface BackgroundJob {
  /** Returns an imperative phrase, such as "delete /data/brick-1". */
  String description();

  /**
   * Looks up each file of a brick through a mount, which makes Gluster restore missing copies. A
   * file from a local volume gets its Gluster ID, without which it cannot be copied. If copies
   * differ in owner or mode and none is marked as outdated, the copy on the job's node wins.
   */
  record LookUpFiles(VolumeName volume, HostPath brick) implements BackgroundJob {
    @Override
    public String description() {
      return "check the files in " + brick;
    }
  }

  /** Triggers a heal and waits until no file is pending. */
  record AwaitHeal(VolumeName volume, boolean full) implements BackgroundJob {
    @Override
    public String description() {
      return "heal volume " + volume;
    }
  }

  /** Copies a brick's versions of files in split-brain to a directory next to the brick. */
  record SaveVersions(HostPath brick, String saveAs, List<SplitBrainChoice> files)
      implements BackgroundJob {
    public SaveVersions {
      files = List.copyOf(files);
    }

    @Override
    public String description() {
      return "save the versions that are not kept";
    }
  }

  /** Copies a brick's shards of a detached image to a directory. Fails if one is pending heal. */
  record SaveShards(
      HostPath brick,
      BlockVolumeName volume,
      SortedSet<Integer> shards,
      HostPath directory,
      boolean isKept)
      implements BackgroundJob {
    public SaveShards {
      shards = SortedCopies.copy(shards);
    }

    @Override
    public String description() {
      return "save the shards of volume " + volume;
    }
  }

  /**
   * Replaces the versions of files in split-brain with the chosen ones.
   *
   * @param sources the brick of each node whose versions can be kept
   */
  record OverwriteVersions(
      VolumeName volume, SortedMap<NodeName, Source> sources, List<SplitBrainChoice> files)
      implements BackgroundJob {
    public OverwriteVersions {
      sources = SortedCopies.copy(sources);
      files = List.copyOf(files);
    }

    /** A brick as Gluster knows it. */
    public record Source(PeerId host, HostPath path) {}

    @Override
    public String description() {
      return "resolve the files in split-brain";
    }
  }

  /**
   * Unmounts a volume and removes its mount units. Fails if it is in use.
   *
   * @param sources the Gluster volume and the brick directories
   */
  record UnmountVolume(VolumeName volume, List<MountStatus.Source> sources)
      implements BackgroundJob {
    public UnmountVolume {
      sources = List.copyOf(sources);
    }

    @Override
    public String description() {
      return "unmount volume " + volume;
    }
  }

  /** Deletes a brick directory of a deleted volume, and its marker. */
  record DeleteBrick(VolumeName volume, BrickLocation location) implements BackgroundJob {
    @Override
    public String description() {
      return "delete " + location.path();
    }
  }

  /**
   * Computes checksums of a brick's files. Paths are hashed into buckets, and the result is a
   * {@link BrickChecksums}.
   *
   * @param buckets the buckets that differed in the previous round; empty for all buckets
   * @param round starts at 1; later rounds skip the files that clients are writing
   */
  record ChecksumBrick(HostPath brick, List<Integer> buckets, int round) implements BackgroundJob {
    public static final int BUCKETS = 256;
    public static final int LAST_ROUND = 10;

    public ChecksumBrick {
      buckets = List.copyOf(buckets);
    }

    public List<Integer> selectedBuckets() {
      return buckets.isEmpty() ? IntStream.range(0, BUCKETS).boxed().toList() : buckets;
    }

    @Override
    public String description() {
      return "compute the checksums of " + brick;
    }
  }

  /** Measures data. */
  record MeasureData(DataLocation location) implements BackgroundJob {
    @Override
    public String description() {
      return "measure " + location.description();
    }
  }

  /** Waits until no container on the node uses the data. Fails after a few minutes. */
  record AwaitUnused(List<DataLocation> locations) implements BackgroundJob {
    public AwaitUnused {
      locations = List.copyOf(locations);
    }

    @Override
    public String description() {
      return "wait for the containers to stop";
    }
  }

  /** Copies all files with their metadata, writes them to disk, and compares both sides. */
  record CopyFiles(DataLocation from, DataLocation to, long bytes) implements BackgroundJob {
    @Override
    public String description() {
      return "copy " + from.description();
    }
  }

  /** Deletes an image, a Docker volume or a directory, if it exists. */
  record DeleteFiles(DataLocation location) implements BackgroundJob {
    public DeleteFiles {
      if (location instanceof DataLocation.Shared(var mount, var path) && path.equals(mount)) {
        throw new IllegalArgumentException(path + " is a whole volume");
      }
    }

    @Override
    public String description() {
      return "delete " + location.description();
    }
  }

  /**
   * Uses the backup repository.
   *
   * @param scratch a directory on the disk with the node's bricks; empty for the system disk
   */
  record Backup(BackupJob job, Optional<HostPath> scratch) implements BackgroundJob {
    public Backup(BackupJob job) {
      this(job, Optional.empty());
    }

    @Override
    public String description() {
      return job.description();
    }
  }

  /** Restarts glusterd, which closes the connections of mounts to it. Bricks keep running. */
  record RestartGlusterd() implements BackgroundJob {
    @Override
    public String description() {
      return "restart glusterd";
    }
  }

  /** Measures a directory. */
  record MeasureSpace(HostPath directory) implements BackgroundJob {
    @Override
    public String description() {
      return "measure " + directory;
    }
  }

  /** Changes the servers that a volume is mounted from at the next boot. Nothing is remounted. */
  record SetMountServers(VolumeName volume, HostPath mountPoint, List<NodeName> servers)
      implements BackgroundJob {
    public SetMountServers {
      servers = List.copyOf(servers);
    }

    @Override
    public String description() {
      return "update the mount unit of " + mountPoint;
    }
  }

  /** Keeps the node's mounts on the current bricks until {@link AwaitMounts}, or for a minute. */
  record HoldMounts(VolumeName volume) implements BackgroundJob {
    @Override
    public String description() {
      return "prepare the mounts of volume " + volume + " for a new brick";
    }
  }

  /** Waits until all mounts of the volume on the node write to a new brick too. */
  record AwaitMounts(VolumeName volume, HostPath brick) implements BackgroundJob {
    @Override
    public String description() {
      return "confirm that the mounts of volume " + volume + " use the new brick";
    }
  }

  /** Reboots the node, unless it has another boot ID by now. */
  record Reboot(String bootId) implements BackgroundJob {
    @Override
    public String description() {
      return "reboot";
    }
  }

  /**
   * Downloads or installs packages. The result is the {@code PendingUpdates} of this work.
   *
   * @param version the version of Personal Containers; empty for the newest one
   */
  record UpgradePackages(
      MaintenanceTask.MaintainNodes.Work work,
      Optional<String> version,
      int schema,
      boolean installs)
      implements BackgroundJob {
    @Override
    public String description() {
      return (installs ? "install" : "download") + " the packages";
    }
  }

  /** Waits for the containers of all tasks to exit. After the timeout, stops them and fails. */
  record AwaitTasksStopped(int timeoutSeconds) implements BackgroundJob {

    @Override
    public String description() {
      return "wait for the tasks to stop";
    }
  }

  /**
   * Sets a timer that powers off the node, stops Docker and unmounts the replicated volumes. Does
   * nothing if the node has another boot ID by now.
   */
  record PowerOff(String bootId, int delaySeconds) implements BackgroundJob {
    @Override
    public String description() {
      return "unmount the volumes and power off in " + delaySeconds + "s";
    }
  }

  /** The result describes the hardware and the versions, without serial numbers and addresses. */
  record DescribeMachine() implements BackgroundJob {
    @Override
    public String description() {
      return "describe the machine";
    }
  }

  /** Syncs small writes in each directory. The result is the highest median. */
  record MeasureSync(List<HostPath> directories) implements BackgroundJob {
    public MeasureSync {
      directories = List.copyOf(directories);
    }

    @Override
    public String description() {
      return "measure the sync latency";
    }
  }

  /**
   * Verifies this many files of a self-test, and adds one. The result is as for {@link
   * MeasureSync}.
   */
  record TestVolume(BlockVolumeName volume, int files) implements BackgroundJob {
    @Override
    public String description() {
      return "read and write volume " + volume;
    }
  }
}
