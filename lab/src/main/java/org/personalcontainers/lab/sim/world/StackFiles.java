package org.personalcontainers.lab.sim.world;

import java.util.HashMap;
import java.util.Map;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.value.BlockVolumeName;

/** The data of stacks. A location has only a size, and a copy has the size of its source. */
public final class StackFiles {
  private static final JobStatus DONE = new JobStatus.Succeeded();
  private static final JobStatus UNAVAILABLE = new JobStatus.Failed("the files are not mounted");
  private static final long FREE_BYTES = 32L << 30;

  private final World world;
  private final Map<DataLocation, Long> sizes = new HashMap<>();

  StackFiles(World world) {
    this.world = world;
  }

  public long size(DataLocation location) {
    return location instanceof DataLocation.Block(var volume)
        ? world.blockImages().find(volume).map(image -> image.usedBytes).orElse(0L)
        : sizes.getOrDefault(location, 0L);
  }

  /** Writes data, as far as it fits. */
  public void write(DataLocation location, long bytes) {
    if (location instanceof DataLocation.Block(var volume)) {
      world.blockImages().fill(volume, bytes);
    } else {
      sizes.put(location, bytes);
    }
  }

  JobStatus measure(Machine machine, DataLocation location) {
    long bytes = size(location);
    return reaches(machine, location)
        ? new JobStatus.Succeeded(
            JobResults.DATA_USAGE.encode(new DataUsage(Long.signum(bytes), bytes, FREE_BYTES)))
        : UNAVAILABLE;
  }

  JobStatus copy(Machine machine, DataLocation from, DataLocation to) {
    if (!reaches(machine, from) || !reaches(machine, to)) {
      return UNAVAILABLE;
    }
    write(to, size(from));
    return size(to) == size(from) ? DONE : new JobStatus.Failed("no space left on device");
  }

  JobStatus delete(Machine machine, DataLocation location) {
    if (location instanceof DataLocation.Block(var volume)) {
      if (!machine.mounts().reachesQuorum(BlockVolumeName.STORE)) {
        return UNAVAILABLE;
      }
      if (!world.blockImages().writers(volume).isEmpty()) {
        throw new IllegalStateException("the image of " + volume + " was deleted while in use");
      }
      world.blockImages().delete(volume);
    } else if (!reaches(machine, location)) {
      return UNAVAILABLE;
    }
    sizes.remove(location);
    return DONE;
  }

  static boolean reaches(Machine machine, DataLocation location) {
    return switch (location) {
      case DataLocation.Block(var volume) -> machine.blocks().canWrite(volume);
      case DataLocation.Local local -> local.node().equals(machine.name());
      case DataLocation.Shared shared ->
          machine
              .mounts()
              .at(shared.mount())
              .filter(unit -> machine.mounts().reachesQuorum(unit.volume()))
              .isPresent();
    };
  }
}
