package org.personalcontainers.lab.sim.world;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Volume-id xattrs that are not on disk yet and are lost in a power cut. */
final class UnsyncedXattrs {
  /** The file system flushes at this interval. */
  private static final long FLUSH_INTERVAL = 5_000;

  private final long offset;
  private final List<Xattr> pending = new ArrayList<>();

  /**
   * Creates an empty set.
   *
   * @param seed staggers the flush times of different disks
   */
  UnsyncedXattrs(int seed) {
    this.offset = Math.floorMod(seed * 1_999L, FLUSH_INTERVAL);
  }

  private record Xattr(VolumeName volume, BrickLocation location, long interval) {}

  void add(VolumeName volume, BrickLocation location, long time) {
    pending.add(new Xattr(volume, location, interval(time)));
  }

  private long interval(long time) {
    return (time + offset) / FLUSH_INTERVAL;
  }

  void sync() {
    pending.clear();
  }

  /** Returns the disk contents after a power cut at the given time. */
  BrickFiles afterPowerCut(BrickFiles files, long time) {
    BrickFiles remaining = files;
    for (Xattr xattr : pending) {
      if (xattr.interval() == interval(time)) {
        remaining = without(remaining, xattr);
      }
    }
    pending.clear();
    return remaining;
  }

  private static BrickFiles without(BrickFiles files, Xattr xattr) {
    BrickFiles.@Nullable Directory marked =
        files.directory(xattr.volume(), xattr.location().number());
    return marked == null
        ? files
        : files.with(
            xattr.volume(),
            xattr.location(),
            BrickFiles.Directory.of(new BrickContent.Empty(), marked.kind()));
  }
}
