package org.personalcontainers.manager.cluster.membership;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoredDocument;

/** The managers of a Raft group that a recovery replaces. */
public final class FormerManagers {
  private FormerManagers() {}

  /**
   * Returns the documents without the invitations of the other managers, and with their keys
   * revoked. The new leader then invites or stops those that are still running.
   */
  public static DocumentSet dismiss(
      DocumentSet documents, Set<MemberId> members, NodeName self, long index) {
    SortedSet<MemberId> former = new TreeSet<>(members);
    InvitedManagers.all(documents.all()).forEach(former::add);
    former.removeIf(member -> member.node().equals(self));
    DocumentSet result = documents;
    for (MemberId member : former) {
      SortedMap<DocumentName, StoredDocument> all = new TreeMap<>(result.all());
      all.remove(InvitedManagers.name(member.node()));
      List<DocumentWrite> writes =
          List.of(
              RevocationList.with(all, member.fingerprint()),
              PendingManagerShutdowns.recordWrite(all, member));
      result = new DocumentSet(all).overwrite(index, writes);
    }
    return result;
  }
}
