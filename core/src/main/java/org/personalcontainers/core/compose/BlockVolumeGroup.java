package org.personalcontainers.core.compose;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.SortedCopies;

/**
 * Block volumes of a stack that must be on the same node, because a service uses several of them.
 *
 * @param limitBytes the size to which each volume can grow
 * @param constraints the placement constraints that the user gave the services
 */
public record BlockVolumeGroup(
    SortedMap<BlockVolumeName, Long> limitBytes,
    SortedSet<ServiceName> services,
    List<String> constraints) {
  /** A heal compares the whole image, which takes about 25 minutes at this size. */
  public static final long DEFAULT_LIMIT_BYTES = 16L << 30;

  public BlockVolumeGroup {
    limitBytes = SortedCopies.copy(limitBytes);
    services = SortedCopies.copy(services);
    constraints = List.copyOf(constraints);
  }

  public Set<BlockVolumeName> volumes() {
    return limitBytes.keySet();
  }
}
