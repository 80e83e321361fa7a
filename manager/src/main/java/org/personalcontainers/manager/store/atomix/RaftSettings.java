package org.personalcontainers.manager.store.atomix;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;

/**
 * The configuration of a Raft member.
 *
 * @param directory holds all of the member's data; never delete only a part of it
 * @param address the member's address, until another one is committed
 * @param timing the timeouts and intervals
 * @param limits the limits for data on disk
 */
public record RaftSettings(
    MemberId self, MemberAddress address, Path directory, Timing timing, DiskLimits limits) {
  /**
   * The Raft timeouts and intervals.
   *
   * @param electionTimeout a follower starts an election after one to two times this without a
   *     heartbeat, and a leader steps down after twice this without a quorum
   * @param heartbeatInterval the interval between the leader's heartbeats
   * @param nudgeInterval how long a write or a membership change can stall before an empty write is
   *     sent after it
   * @param requestTimeout how long a caller waits for a result
   */
  public record Timing(
      Duration electionTimeout,
      Duration heartbeatInterval,
      Duration nudgeInterval,
      Duration requestTimeout) {
    /** Prefers stability: containers do not need a leader, and a busy Pi stalls for seconds. */
    public static final Timing DEFAULT =
        new Timing(
            Duration.ofSeconds(4),
            Duration.ofMillis(330),
            Duration.ofSeconds(1),
            Duration.ofSeconds(8));

    public Timing {
      if (heartbeatInterval.multipliedBy(2).compareTo(electionTimeout) > 0) {
        throw new IllegalArgumentException(
            "the election timeout must be at least two heartbeat intervals");
      }
    }

    /** Returns the election timeout of a starting member, which has no leader to protect yet. */
    Duration startupElectionTimeout() {
      return Collections.min(List.of(electionTimeout, Duration.ofSeconds(1)));
    }
  }

  /**
   * The limits for a member's data on disk.
   *
   * @param segmentBytes the size of a log segment, which also limits the size of an entry
   * @param snapshotEntries the number of applied entries that triggers a snapshot
   * @param snapshotBytes the number of applied bytes that triggers a snapshot
   * @param minFreeBytes with less free space, the member is suspended
   */
  public record DiskLimits(
      int segmentBytes, int snapshotEntries, int snapshotBytes, long minFreeBytes) {
    private static final int MIN_SEGMENT_BYTES = 32 * 1024;

    /** Room for the segment header and the entry header. */
    private static final int OVERHEAD_BYTES = 1024;

    public static final DiskLimits DEFAULT = new DiskLimits(1024 * 1024, 1000, 1024 * 1024);

    public DiskLimits {
      if (segmentBytes < MIN_SEGMENT_BYTES) {
        throw new IllegalArgumentException("a segment of " + segmentBytes + " bytes is too small");
      }
    }

    public DiskLimits(int segmentBytes, int snapshotEntries, int snapshotBytes) {
      this(segmentBytes, snapshotEntries, snapshotBytes, 64 * 1024);
    }

    /** Returns the maximum size of an entry, including the Atomix overhead. */
    int maxEntryBytes() {
      return Math.min(RaftCommand.MAX_BYTES, segmentBytes - OVERHEAD_BYTES);
    }

    int maxCommandBytes() {
      return maxEntryBytes() - OVERHEAD_BYTES;
    }
  }
}
