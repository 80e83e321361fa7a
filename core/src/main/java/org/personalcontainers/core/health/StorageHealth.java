package org.personalcontainers.core.health;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;

/** The health of a node's bricks of started Gluster volumes. */
public record StorageHealth(List<BrickHealth> bricks) {
  public static final int MAX_ROOT_ENTRIES = 100;

  public StorageHealth {
    bricks = List.copyOf(bricks);
  }

  /**
   * The health of one brick.
   *
   * @param metadataMissing whether the contents of the {@code .glusterfs} directory were deleted
   * @param rootEntries the first {@link #MAX_ROOT_ENTRIES} names in the brick directory, sorted;
   *     empty if the directory has just changed
   * @param databases some paths of SQLite files and PostgreSQL directories, within the volume
   */
  public record BrickHealth(
      VolumeName volume,
      HostPath path,
      boolean metadataMissing,
      Optional<List<String>> rootEntries,
      HealBacklog backlog,
      SplitBrain splitBrain,
      List<String> databases) {
    public BrickHealth {
      rootEntries = rootEntries.map(List::copyOf);
      databases = List.copyOf(databases);
    }
  }

  /**
   * The files that a brick has marked as outdated on another brick. Files that are only being
   * written are not included.
   *
   * @param secondsWithoutProgress for how long no file was healed although all bricks were online
   */
  public record HealBacklog(int files, long secondsWithoutProgress) {
    public static final HealBacklog NONE = new HealBacklog(0, 0);
  }

  /**
   * The files of a volume that are in split-brain.
   *
   * @param firstPaths can be empty if Gluster did not list them in time
   */
  public record SplitBrain(int files, List<String> firstPaths) {
    public static final SplitBrain NONE = new SplitBrain(0, List.of());

    public SplitBrain {
      firstPaths = List.copyOf(firstPaths);
    }
  }
}
