package org.personalcontainers.core.status;

import java.util.SortedMap;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.volume.BrickId;

/**
 * The content of the directory that holds a node's bricks for one volume. If a volume has no entry,
 * the directory does not exist.
 *
 * @param markers the ID in each marker file, by brick number
 * @param bricks the content of each brick directory, by brick number
 */
public record BrickRootContent(
    SortedMap<Integer, BrickId> markers, SortedMap<Integer, BrickContent> bricks) {
  public BrickRootContent {
    markers = SortedCopies.copy(markers);
    bricks = SortedCopies.copy(bricks);
  }
}
