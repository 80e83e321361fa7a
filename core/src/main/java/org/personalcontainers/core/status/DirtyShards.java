package org.personalcontainers.core.status;

import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The shards of an image on which a write has started and has not been recorded as complete. Their
 * copies can differ, although Gluster reads from any of them.
 *
 * @param numbers 0 is the image's own file
 */
public record DirtyShards(SortedSet<Integer> numbers) {
  public static final DirtyShards NONE = new DirtyShards(new TreeSet<>());

  public DirtyShards {
    numbers = SortedCopies.copy(numbers);
  }

  /** Selects an image in a brick. */
  public record Query(HostPath brick, BlockVolumeName volume) {}
}
