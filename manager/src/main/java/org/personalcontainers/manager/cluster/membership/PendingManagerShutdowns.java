package org.personalcontainers.manager.cluster.membership;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Records the managers that must be stopped because they left the Raft group. A record is written
 * before the member is removed and deleted once its manager has stopped, since the node may be off
 * for days. A manager that was invited but is no longer needed is found through its invitation.
 */
record PendingManagerShutdowns(DocumentStore store) {
  private static final String PREFIX = "dismissed";

  DocumentWrite recordWrite(MemberId member) {
    return recordWrite(store.all(), member);
  }

  static DocumentWrite recordWrite(SortedMap<DocumentName, StoredDocument> all, MemberId member) {
    DocumentName name = DocumentName.of(PREFIX, member.node());
    long revision = DocumentWrite.revisionIn(all, name);
    return new DocumentWrite.Put(name, revision, DocumentContent.of(member.toString()));
  }

  /**
   * Stops the dismissed managers that are reachable. Blocks.
   *
   * @param desired the nodes that should be managers; their managers keep running until they are
   *     invited again
   * @param reachable the nodes whose agents are reachable; no others are contacted
   */
  void stopAll(
      MembershipContext context, Collection<NodeName> desired, Collection<NodeName> reachable) {
    for (StoredDocument document : all()) {
      NodeName node = MemberId.parse(document.content().text()).node();
      boolean notInSpec = !context.state().spec().nodes().containsKey(node);
      boolean rejoined = desired.contains(node) && context.isMember(node);
      boolean unneeded = !desired.contains(node) && !context.isMember(node);
      if (notInSpec
          || rejoined
          || (unneeded && reachable.contains(node) && context.tryStop(node))) {
        context.tryCommit(List.of(document.deletion()));
      }
    }
    stopInvited(context, desired, reachable);
  }

  /**
   * Stops invited managers that never became members, which nothing else would stop. One may be
   * about to join, so it is first removed from Raft while it still responds.
   */
  private void stopInvited(
      MembershipContext context, Collection<NodeName> desired, Collection<NodeName> reachable) {
    InvitedManagers invited = new InvitedManagers(store);
    for (MemberId manager : invited.all().toList()) {
      NodeName node = manager.node();
      boolean unneeded = !desired.contains(node) && !context.isMember(node);
      boolean removed = context.isRemoved(node);
      boolean canReach =
          reachable.contains(node) && context.state().spec().nodes().containsKey(node);
      if (unneeded
          && (removed || canReach)
          && store.remove(manager) instanceof StoreResult.Committed
          && (removed || context.tryStop(node))) {
        context.tryCommit(invited.removalWrites(manager));
      }
    }
  }

  private List<StoredDocument> all() {
    return store.all().values().stream()
        .filter(document -> document.name().value().startsWith(PREFIX + "/"))
        .toList();
  }
}
