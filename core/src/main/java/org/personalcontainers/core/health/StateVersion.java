package org.personalcontainers.core.health;

import java.util.Comparator;

/**
 * Orders copies of the cluster state. The highest one is the newest.
 *
 * @param revision the revision of cluster.yml
 * @param index the position in the Raft log of the last change to a document
 */
public record StateVersion(long epoch, long revision, long index)
    implements Comparable<StateVersion> {
  private static final Comparator<StateVersion> ORDER =
      Comparator.comparingLong(StateVersion::epoch)
          .thenComparingLong(StateVersion::revision)
          .thenComparingLong(StateVersion::index);

  @Override
  public int compareTo(StateVersion other) {
    return ORDER.compare(this, other);
  }
}
