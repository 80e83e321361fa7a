package org.personalcontainers.core.ledger;

import java.util.List;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * The unfinished changes to the bricks of a volume.
 *
 * @param adding new bricks that Gluster is not known to have yet
 * @param unverified bricks whose checksums have not been compared yet; they do not count as copies
 * @param superseded bricks for which a new brick is added, so that removing them loses no copy
 * @param emptied bricks that look intact but have lost their files
 */
public record BrickChanges(
    List<BrickLocation> adding,
    List<BrickLocation> unverified,
    List<BrickLocation> superseded,
    List<BrickLocation> emptied) {
  public static final BrickChanges NONE =
      new BrickChanges(List.of(), List.of(), List.of(), List.of());

  public BrickChanges {
    adding = List.copyOf(adding);
    unverified = List.copyOf(unverified);
    superseded = List.copyOf(superseded);
    emptied = List.copyOf(emptied);
  }

  /** Returns whether the brick is expected to have all files once it is healed. */
  public boolean isTrusted(BrickLocation brick) {
    return !unverified.contains(brick) && !emptied.contains(brick);
  }
}
