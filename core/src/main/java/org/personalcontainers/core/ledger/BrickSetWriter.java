package org.personalcontainers.core.ledger;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the entries that change the bricks of an existing volume. */
final class BrickSetWriter {
  private BrickSetWriter() {}

  /** Returns empty if the entry is not a valid transition. */
  static Optional<VolumeRecord.Created> write(
      VolumeRecord.Created created, LedgerEntry.BrickSetEntry entry) {
    List<BrickLocation> bricks = created.bricks();
    List<BrickLocation> adding = created.brickChanges().adding();
    List<BrickLocation> unverified = created.brickChanges().unverified();
    List<BrickLocation> superseded = created.brickChanges().superseded();
    List<BrickLocation> emptied = created.brickChanges().emptied();
    boolean valid =
        switch (entry) {
          case LedgerEntry.BrickAdditionPending pending -> {
            adding = pending.bricks();
            superseded = pending.superseded();
            yield bricks.containsAll(superseded)
                && superseded.size() <= adding.size()
                && adding.stream().allMatch(brick -> brick.number() > created.highestNumber());
          }
          case LedgerEntry.BricksAdded added -> {
            bricks = with(bricks, adding);
            unverified = with(unverified, adding);
            adding = List.of();
            yield added.bricks().equals(created.brickChanges().adding());
          }
          case LedgerEntry.BricksVerified verified -> {
            unverified = without(unverified, verified.bricks());
            yield created.brickChanges().unverified().containsAll(verified.bricks());
          }
          case LedgerEntry.BricksRemoved removed -> {
            bricks = without(bricks, removed.bricks());
            superseded = List.of();
            yield created.bricks().containsAll(removed.bricks()) && !bricks.isEmpty();
          }
          case LedgerEntry.BricksEmptied reported -> {
            emptied = reported.bricks();
            yield bricks.containsAll(emptied);
          }
        };
    BrickChanges changes = new BrickChanges(adding, unverified, superseded, emptied);
    return valid
        ? Optional.of(update(created, bricks, created.replacement(), changes))
        : Optional.empty();
  }

  /** A brick must be verified if it is on another node, or replaces a brick that had to be. */
  static VolumeRecord.Created replace(
      VolumeRecord.Created created, VolumeRecord.BrickReplacement replacement) {
    BrickLocation old = replacement.oldBrick();
    BrickLocation added = replacement.newBrick();
    BrickChanges changes = created.brickChanges();
    boolean verify = !old.node().equals(added.node()) || changes.unverified().contains(old);
    return update(
        created,
        created.bricks().stream().map(brick -> brick.equals(old) ? added : brick).toList(),
        Optional.empty(),
        new BrickChanges(
            changes.adding(),
            with(changes.unverified(), verify ? List.of(added) : List.of()),
            changes.superseded(),
            changes.emptied()));
  }

  /** Drops the marks of bricks that are no longer part of the volume. */
  private static VolumeRecord.Created update(
      VolumeRecord.Created created,
      List<BrickLocation> bricks,
      Optional<VolumeRecord.BrickReplacement> replacement,
      BrickChanges changes) {
    return new VolumeRecord.Created(
        created.id(),
        bricks,
        replacement.filter(pending -> bricks.contains(pending.oldBrick())),
        Optional.of(
            new BrickChanges(
                changes.adding(),
                changes.unverified().stream().filter(bricks::contains).toList(),
                changes.superseded().stream().filter(bricks::contains).toList(),
                changes.emptied().stream().filter(bricks::contains).toList())));
  }

  private static List<BrickLocation> with(List<BrickLocation> bricks, List<BrickLocation> more) {
    return Stream.concat(bricks.stream(), more.stream()).toList();
  }

  private static List<BrickLocation> without(
      List<BrickLocation> bricks, List<BrickLocation> removed) {
    return bricks.stream().filter(brick -> !removed.contains(brick)).toList();
  }
}
