package org.personalcontainers.manager.cluster.membership;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;

/**
 * Updates Raft member addresses to match cluster.yml: one member per pass, and the leader last. A
 * reachable agent does not prove that the Raft port is reachable, so a moved member must respond
 * before the next one is moved.
 *
 * @param reachable the nodes whose agents respond at their configured addresses
 */
record MemberAddressUpdater(
    DocumentStore store, MembershipContext context, SortedMap<NodeName, NodeStatus> reachable) {
  private static final Duration MAX_RESPONSE_AGE = Duration.ofSeconds(1);

  void updateOne(Predicate<MemberId> responds) {
    store.members().entrySet().stream()
        .sorted(Comparator.comparing(member -> member.getKey().equals(context.self())))
        .filter(member -> responds.test(member.getKey()) && hasMoved(member))
        .filter(member -> hasLostOldAddress(member) || hasQuorumWithout(member.getKey()))
        .findFirst()
        .ifPresent(member -> move(member.getKey(), specAddress(member).orElseThrow()));
  }

  private boolean hasMoved(Map.Entry<MemberId, MemberAddress> member) {
    return specAddress(member).filter(address -> !address.equals(member.getValue())).isPresent();
  }

  private Optional<MemberAddress> specAddress(Map.Entry<MemberId, MemberAddress> member) {
    return Optional.ofNullable(context.state().spec().nodes().get(member.getKey().node()))
        .filter(node -> reachable.containsKey(node.name()))
        .map(node -> new MemberAddress(node.address().value(), member.getValue().port()));
  }

  /** Returns whether the machine no longer has the member's old address. */
  private boolean hasLostOldAddress(Map.Entry<MemberId, MemberAddress> member) {
    return Optional.ofNullable(reachable.get(member.getKey().node()))
        .flatMap(status -> status.machine().ifKnown())
        .map(MachineStatus::addresses)
        .filter(addresses -> !addresses.containsKey(new IpAddress(member.getValue().host())))
        .isPresent();
  }

  /**
   * Returns whether quorum survives if the member is unreachable at its new address. A single
   * member can always move.
   */
  private boolean hasQuorumWithout(MemberId moving) {
    long others =
        store.members().keySet().stream()
            .filter(other -> !other.equals(moving) && isResponsive(other))
            .count();
    int members = store.members().size();
    return members == 1 || others * 2 > members;
  }

  private boolean isResponsive(MemberId member) {
    return member.equals(context.self())
        || Optional.ofNullable(store.followers().get(member))
            .filter(follower -> follower.sinceLastResponse().compareTo(MAX_RESPONSE_AGE) < 0)
            .isPresent();
  }

  private void move(MemberId member, MemberAddress address) {
    StoreResult result = store.add(member, address);
    if (result instanceof StoreResult.Committed) {
      context.recordEvent(
          EventType.MANAGER_ADDRESS_CHANGED, member.node(), "Raft address changed to " + address);
    } else {
      context.logProblem(
          "cannot change the Raft address of %s to %s: %s"
              .formatted(member, address, result.describe()));
    }
  }
}
