package org.personalcontainers.manager.cluster.membership;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;

/**
 * Transfers leadership away from a leader that should no longer be a manager. A leader cannot
 * remove itself, so it steps down and the next leader removes it.
 *
 * @param target the nodes that should be managers, in order of preference
 */
record LeadershipTransfer(
    DocumentStore store, MembershipContext context, SequencedSet<NodeName> target) {
  /** A leader that is only missing from cluster.yml, and was not removed, stays. */
  private boolean isDue() {
    NodeName self = context.self().node();
    boolean unmanaged =
        !context.state().spec().nodes().containsKey(self) && !context.isRemoved(self);
    return !target.isEmpty() && !target.contains(self) && !unmanaged;
  }

  /**
   * Returns the target until the transfer. The leader takes the slot of a node that has not joined
   * yet, never that of a member.
   */
  SequencedSet<NodeName> interimTarget() {
    SequencedSet<NodeName> all = new LinkedHashSet<>(target);
    if (isDue()) {
      target.reversed().stream().filter(this::isMissing).findFirst().ifPresent(all::remove);
    }
    all.addFirst(context.self().node());
    return all;
  }

  private boolean isMissing(NodeName node) {
    return context.members().stream().noneMatch(member -> member.node().equals(node));
  }

  /**
   * Returns whether every other member is desired and able to lead, since any of them can be
   * elected. A removed leader also yields to a member that is not desired, because it removes no
   * such member; that one transfers leadership again.
   */
  boolean isReady(SortedMap<NodeName, ManagerStatus> statuses) {
    List<MemberId> others =
        context.members().stream().filter(member -> !member.equals(context.self())).toList();
    return isDue()
        && !others.isEmpty()
        && others.stream().allMatch(member -> canLead(member, statuses));
  }

  /** Requires all committed entries and the encryption keys. */
  private boolean canLead(MemberId member, SortedMap<NodeName, ManagerStatus> statuses) {
    return (target.contains(member.node()) || context.isRemoved(context.self().node()))
        && Optional.ofNullable(store.followers().get(member))
            .filter(follower -> follower.lag() == 0)
            .isPresent()
        && Optional.ofNullable(statuses.get(member.node()))
            .filter(status -> status.hasAllKeys(context.encryption().keyring()))
            .isPresent();
  }

  /**
   * Blocks. If the others elect no leader, this manager is elected again and a later pass retries.
   */
  void stepDown() {
    StoreResult result = store.remove(context.self());
    if (result instanceof StoreResult.NotLeader) {
      context.recordEvent(
          EventType.LEADERSHIP_TRANSFERRED,
          context.self().node(),
          "node should no longer be a manager; transferring leadership");
    } else {
      context.logProblem("leadership transfer failed: " + result.describe());
    }
  }
}
