package org.personalcontainers.manager.control.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.health.StateVersion;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.MemberId;

/** This manager's own data, which a recovery can read and replace without a quorum. */
public interface LocalStore {
  /**
   * A copy of all documents, decrypted.
   *
   * @param export the directory that it was read from, if that is newer than the Raft store
   * @param unreadable the documents that are left out because they are missing or corrupt
   */
  record Copy(
      StateVersion version,
      Optional<Path> export,
      DocumentSet documents,
      List<DocumentName> unreadable) {
    public Copy {
      unreadable = List.copyOf(unreadable);
    }
  }

  /** Returns the newest copy that has a cluster state. */
  Optional<Copy> newest() throws IOException;

  /** Returns the members of this manager's Raft group, even if the store cannot be opened. */
  Set<MemberId> members() throws IOException;

  /**
   * Replaces the store with a new Raft group that has only this manager and these documents. After
   * a crash, the manager has either the old store or the new one. The old directory is kept.
   */
  void replace(DocumentSet documents) throws IOException, InterruptedException;
}
