package org.personalcontainers.core.api.storage;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The health of volumes.
 *
 * @param time when the report was made, by the clock that also set the times of the findings
 * @param ageSeconds present if it includes the last known status of slow nodes
 * @param named the named volumes; empty unless they were requested
 */
public record VolumeStatusList(
    Instant time,
    List<Item> volumes,
    Optional<Long> ageSeconds,
    List<VolumeList.NamedVolume> named) {
  public VolumeStatusList {
    volumes = List.copyOf(volumes);
    named = List.copyOf(named);
  }

  /**
   * The health of one volume.
   *
   * @param capacity the space on the fullest disk with a copy; empty if no node reported it
   * @param disks the space on each node that has a brick or a local directory
   * @param heal empty if no file is known to be pending heal
   * @param operation the running operation
   */
  public record Item(
      VolumeList.Volume volume,
      Health health,
      Optional<Capacity> capacity,
      SortedMap<NodeName, Capacity> disks,
      Optional<HealProgress> heal,
      Optional<OperationList.Item> operation,
      List<Finding> findings) {
    public Item {
      disks = SortedCopies.copy(disks);
      findings = List.copyOf(findings);
    }
  }

  /** The health of a volume. If several apply, the first one is reported. */
  public enum Health {
    /** It has not been created or started yet. */
    PENDING,
    /** It can be neither read nor written. */
    UNAVAILABLE,
    /** No node has reported it. */
    UNKNOWN,
    SPLIT_BRAIN,
    READ_ONLY,
    /** It can be used, but a copy is offline or outdated, or a node cannot mount it. */
    DEGRADED,
    HEALTHY
  }

  /** The space of a file system. */
  public record Capacity(long sizeBytes, long usedBytes, long availableBytes) {}

  /**
   * The files that are pending heal.
   *
   * @param filesPerMinute how fast their number has fallen recently; empty if it has not
   */
  public record HealProgress(
      int pendingFiles, Optional<Long> filesPerMinute, Optional<Long> remainingSeconds) {}
}
