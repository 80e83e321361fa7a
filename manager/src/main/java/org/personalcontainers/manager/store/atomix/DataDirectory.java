package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.storage.RaftStorage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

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
}
