package org.personalcontainers.manager.cluster.membership;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.store.MemberId;

/**
 * Sends the encryption keys to Raft members that lack them, for example after losing the key file.
 *
 * @param responds tests whether a member responds with its expected identity
 */
record EncryptionKeyDistributor(MembershipContext context, Predicate<MemberId> responds) {
  /**
   * Sends the missing keys. Blocks.
   *
   * @param statuses the managers that responded; updated in place
   */
  void reconcile(SortedMap<NodeName, ManagerStatus> statuses) {
    for (MemberId member : context.members()) {
      if (!member.equals(context.self())) {
        Optional.ofNullable(statuses.get(member.node()))
            .filter(_ -> responds.test(member))
            .filter(status -> !status.hasAllKeys(context.encryption().keyring()))
            .flatMap(this::sendKeys)
            .ifPresent(updated -> statuses.put(updated.node(), updated));
      }
    }
  }

  private Optional<ManagerStatus> sendKeys(ManagerStatus status) {
    return context
        .send(status.node(), new MemberCommand.StoreKeys(context.encryption().keyring().export()))
        .filter(updated -> updated.member().equals(status.member()));
  }
}
