package org.personalcontainers.lab.sim;

import java.util.Comparator;
import java.util.Optional;
import org.personalcontainers.lab.sim.oracle.StoreContent;

/**
 * The Raft state on one manager's disk. Every change is persisted before it is acknowledged.
 *
 * @param promised the highest term that the manager has taken part in
 */
record RaftReplica(long promised, Optional<Saved> saved) {
  static final RaftReplica EMPTY = new RaftReplica(0, Optional.empty());

  /** The latest content and its log position. */
  record Saved(Position at, StoreContent content) {}

  /** A position in the Raft log. */
  record Position(long term, long index) implements Comparable<Position> {
    static final Position NONE = new Position(0, 0);

    private static final Comparator<Position> ORDER =
        Comparator.comparingLong(Position::term).thenComparingLong(Position::index);

    @Override
    public int compareTo(Position other) {
      return ORDER.compare(this, other);
    }
  }

  Position position() {
    return saved.map(Saved::at).orElse(Position.NONE);
  }

  RaftReplica withPromise(long term) {
    return new RaftReplica(Math.max(promised, term), saved);
  }

  RaftReplica withSaved(Saved newer) {
    return new RaftReplica(Math.max(promised, newer.at().term()), Optional.of(newer));
  }
}
