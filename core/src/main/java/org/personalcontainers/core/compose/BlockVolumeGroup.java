package org.personalcontainers.core.compose;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * Block volumes of a stack that must be on the same node, because a service uses several of them.
 *
 * @param limitBytes the size to which each volume can grow
 * @param initialBytes the starting sizes that the user has set; empty if there are none
 * @param constraints the placement constraints that the user gave the services
 */
public record BlockVolumeGroup(
    SortedMap<BlockVolumeName, Long> limitBytes,
    SortedSet<ServiceName> services,
    List<String> constraints,
    Optional<SortedMap<BlockVolumeName, Long>> initialBytes) {
  public static final long DEFAULT_LIMIT_BYTES = 128L << 30;

  /** The size of a Gluster client's shard cache. A shard that leaves it is not synced safely. */
  public static final long MAX_LIMIT_BYTES = 1L << 40;

  public BlockVolumeGroup {
    limitBytes = SortedCopies.copy(limitBytes);
    services = SortedCopies.copy(services);
    constraints = List.copyOf(constraints);
    initialBytes = initialBytes.filter(sizes -> !sizes.isEmpty()).map(SortedCopies::copy);
  }

  public BlockVolumeGroup(
      SortedMap<BlockVolumeName, Long> limitBytes,
      SortedSet<ServiceName> services,
      List<String> constraints) {
    this(limitBytes, services, constraints, Optional.empty());
  }

  public Optional<Long> initialBytes(BlockVolumeName volume) {
    return initialBytes.map(sizes -> sizes.get(volume));
  }

  public Set<BlockVolumeName> volumes() {
    return limitBytes.keySet();
  }
}
