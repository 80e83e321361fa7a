package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.cluster.RaftMember;
import io.atomix.raft.storage.RaftStorage;
import io.atomix.raft.storage.log.RaftLog;
import io.atomix.raft.storage.system.MetaStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.personalcontainers.manager.store.atomix.AckTracker.Position;

/** The on-disk data of a Raft member: loaded, repaired, and locked against other processes. */
record DataDirectory(
    FileChannel lock,
    MemberMetadata metadata,
    MembershipFiles membershipFiles,
    VoteRecord votes,
    RollbackRecovery recovery,
    DurableSnapshotStore snapshots,
    RaftStorage storage,
    DocumentExporter exporter)
    implements AutoCloseable {
  static DataDirectory open(RaftSettings settings) throws IOException {
    Path directory = settings.directory();
    MemberMetadata metadata = MemberMetadata.read(directory);
    if (metadata.member().fingerprint().equals(settings.self().fingerprint())
        && !metadata.member().equals(settings.self())) {
      throw new IOException(
          ("the hostname was %s when this manager joined the Raft group, but is now %s; to restore"
                  + " it, run: hostnamectl set-hostname %1$s && reboot")
              .formatted(metadata.member().node(), settings.self().node()));
    }
    if (!metadata.member().equals(settings.self())) {
      throw new IOException(
          "%s belongs to Raft member %s, not %s; a node with a new key needs an empty directory"
              .formatted(directory, metadata.member(), settings.self()));
    }
    FileChannel lock = MemberMetadata.lock(directory);
    try {
      return openLocked(settings, lock, metadata);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  private static DataDirectory openLocked(
      RaftSettings settings, FileChannel lock, MemberMetadata metadata) throws IOException {
    Path directory = settings.directory();
    DurableSnapshotStore snapshots = DurableSnapshotStore.open(directory.resolve("snapshots"));
    DocumentExporter exporter = new DocumentExporter(directory.resolve("export"));
    Path logPath = AtomicFiles.createDirectory(directory.resolve("log"));
    LogDamageCheck damageCheck = new LogDamageCheck(directory, new LogDirectory(logPath));
    damageCheck.run(snapshots.getCurrentSnapshotIndex(), exporter.exportedIndex());
    LogDirectory log = LogDirectory.open(logPath);
    log.removeInvalidLock(LocalMembershipService.toAtomix(settings.self()).id());
    RaftStorage storage = log.storage(settings.limits(), snapshots);
    MembershipFiles membershipFiles = new MembershipFiles(directory);
    membershipFiles.repair(storage, log.isUsed() || snapshots.newest().isPresent());
    new LogGapRepair(directory, log, storage, snapshots).repair();
    if (log.segments().isEmpty()) {
      // The repair may have discarded the log, which leaves the export as the newest copy.
      damageCheck.run(snapshots.getCurrentSnapshotIndex(), exporter.exportedIndex());
    }
    log.dropEmptySegment();
    log.compact(snapshots.getCurrentSnapshotIndex());
    return new DataDirectory(
        lock,
        metadata,
        membershipFiles,
        VoteRecord.open(directory.resolve("votes")),
        RollbackRecovery.open(directory),
        snapshots,
        storage,
        exporter);
  }

  @Override
  public void close() {
    exporter.close();
    try {
      votes.close();
      lock.close();
    } catch (IOException e) {
      // The files are no longer needed.
    }
  }

  /**
   * Handles missing entries between the newest readable snapshot and the start of the log. The
   * other members replicate them again, as after a disk rollback.
   */
  private record LogGapRepair(
      Path directory, LogDirectory log, RaftStorage storage, DurableSnapshotStore snapshots) {
    /** With fewer voters, the others cannot elect a leader without this member. */
    private static final int MIN_VOTERS = 3;

    /**
     * Reverts to the state before the gap, if there is one.
     *
     * @throws IOException if no other member can supply the missing entries; the files are then
     *     left unchanged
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
}
