package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.cluster.RaftMember;
import io.atomix.raft.storage.RaftStorage;
import io.atomix.raft.storage.log.RaftLog;
import io.atomix.raft.storage.system.MetaStore;
import java.io.IOException;
import java.nio.file.Path;
import org.personalcontainers.manager.store.atomix.AckTracker.Position;

/**
 * Handles missing entries between the newest readable snapshot and the start of the log. The other
 * members replicate them again, as after a disk rollback.
 */
record LogGapRepair(
    Path directory, LogDirectory log, RaftStorage storage, DurableSnapshotStore snapshots) {
  /** With fewer voters, the others cannot elect a leader without this member. */
  private static final int MIN_VOTERS = 3;

  /**
   * Reverts to the state before the gap, if there is one.
   *
   * @throws IOException if no other member can supply the missing entries; the files are then left
   *     unchanged
   */
  void repair() throws IOException {
    if (log.firstIndex() > snapshots.getCurrentSnapshotIndex() + 1) {
      discardLog();
    }
  }

  /**
   * First records how far this member had come. It does not vote until it has caught up to that
   * position.
   */
  private void discardLog() throws IOException {
    try (MetaStore meta = storage.openMetaStore()) {
      if (countVoters(meta) < MIN_VOTERS) {
        throw new RaftDataLostException(
            ("no readable snapshot in %s matches the start of the Raft log; restore it from a"
                    + " backup of this disk; all documents are also available as files in %s")
                .formatted(snapshots.getPath(), directory.resolve("export")));
      }
      RollbackRecovery.open(directory).require(new Position(meta.loadTerm(), lastIndex()));
    }
    log.clear();
    System.err.println(
        "discarded the Raft log because it has a gap; the other managers will replicate it again");
  }

  /**
   * Call only if the log is about to be discarded: opening it deletes everything after a corrupt
   * entry.
   */
  private long lastIndex() {
    try (RaftLog log = storage.openLog()) {
      return log.writer().getLastIndex();
    }
  }

  private static long countVoters(MetaStore meta) {
    return meta.loadConfiguration().members().stream()
        .filter(member -> member.getType() == RaftMember.Type.ACTIVE)
        .count();
  }
}
