package org.personalcontainers.core.ledger;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;

/** The creation state of a volume. */
public sealed interface VolumeRecord {
  /** Returns all recorded bricks or local directories, whether they are created or pending. */
  default List<BrickLocation> directories() {
    return switch (this) {
      case Pending pending -> pending.bricks();
      case Created created -> created.allBricks().toList();
      case Local local ->
          Stream.concat(local.created().values().stream(), local.pending().values().stream())
              .toList();
    };
  }

  /** The volume will be created from exactly these bricks. */
  record Pending(List<BrickLocation> bricks) implements VolumeRecord {
    public Pending {
      bricks = List.copyOf(bricks);
    }
  }

  /**
   * The volume exists.
   *
   * @param bricks in Gluster's order, so an arbiter is last
   * @param replacement the brick replacement in progress, if any
   * @param changes empty if there are none
   */
  record Created(
      VolumeId id,
      List<BrickLocation> bricks,
      Optional<BrickReplacement> replacement,
      Optional<BrickChanges> changes)
      implements VolumeRecord {
    public Created {
      bricks = List.copyOf(bricks);
      changes = changes.filter(present -> !present.equals(BrickChanges.NONE));
    }

    public Created(
        VolumeId id, List<BrickLocation> bricks, Optional<BrickReplacement> replacement) {
      this(id, bricks, replacement, Optional.empty());
    }

    public BrickChanges brickChanges() {
      return changes.orElse(BrickChanges.NONE);
    }

    /** Returns the bricks, including those that are about to be added. */
    public Stream<BrickLocation> allBricks() {
      return Stream.of(
              bricks.stream(),
              brickChanges().adding().stream(),
              replacement.map(BrickReplacement::newBrick).stream())
          .flatMap(locations -> locations);
    }

    public int highestNumber() {
      return allBricks().mapToInt(BrickLocation::number).max().orElse(0);
    }
  }

  /** A local volume: an unshared directory on each node, either pending or created. */
  record Local(
      SortedMap<NodeName, BrickLocation> pending, SortedMap<NodeName, BrickLocation> created)
      implements VolumeRecord {
    public Local {
      pending = SortedCopies.copy(pending);
      created = SortedCopies.copy(created);
    }
  }

  /** The replacement of one brick with another. */
  record BrickReplacement(BrickLocation oldBrick, BrickLocation newBrick) {}
}
