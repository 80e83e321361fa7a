package org.personalcontainers.manager.store.atomix;

import io.atomix.raft.cluster.RaftMember;
import io.atomix.raft.cluster.impl.RaftClusterContext;
import io.atomix.raft.storage.system.Configuration;
import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;

/**
 * The committed addresses of the Raft members. They are also kept on disk, because after a power
 * cut a member needs them to reach any other member.
 */
final class MemberAddressBook {
  private final MembershipFiles files;
  private final RaftTransport transport;
  private volatile SortedMap<MemberId, MemberAddress> known = Collections.emptySortedMap();
  private long persistedConfigurationIndex = -1;

  private MemberAddressBook(MembershipFiles files, RaftTransport transport) {
    this.files = files;
    this.transport = transport;
  }

  static MemberAddressBook open(MembershipFiles files, RaftTransport transport) throws IOException {
    MemberAddressBook book = new MemberAddressBook(files, transport);
    book.update(files.loadAddresses());
    return book;
  }

  private void update(SortedMap<MemberId, MemberAddress> addresses) {
    known = Collections.unmodifiableSortedMap(addresses);
    transport.updateAddresses(addresses);
  }

  Set<MemberId> others(MemberId self) {
    Set<MemberId> others = new TreeSet<>(known.keySet());
    others.remove(self);
    return others;
  }

  SortedMap<MemberId, MemberAddress> known() {
    return known;
  }

  /** Returns the voting members whose address is known. */
  SortedMap<MemberId, MemberAddress> members(RaftClusterContext cluster, RaftSettings settings) {
    SortedMap<MemberId, MemberAddress> addresses = new TreeMap<>(known);
    addresses.putIfAbsent(settings.self(), settings.address());
    SortedMap<MemberId, MemberAddress> members = new TreeMap<>();
    for (RaftMember member : cluster.getMembers()) {
      MemberId id = LocalMembershipService.fromAtomix(member.memberId());
      if (member.getType() == RaftMember.Type.ACTIVE) {
        Optional.ofNullable(addresses.get(id)).ifPresent(address -> members.put(id, address));
      }
    }
    return members;
  }

  static boolean isVoter(MemberId member, Configuration configuration, long applied) {
    return configuration.index() <= applied
        && configuration.members().stream()
            .filter(
                raftMember -> raftMember.memberId().equals(LocalMembershipService.toAtomix(member)))
            .anyMatch(raftMember -> raftMember.getType() == RaftMember.Type.ACTIVE);
  }

  /** Persists the current configuration and addresses. Runs on the Raft thread. */
  void persist(RaftClusterContext cluster, StoreStateMachine.Applied applied) throws IOException {
    Configuration configuration = cluster.getConfiguration();
    if (configuration.index() > persistedConfigurationIndex
        && configuration.index() <= applied.index()) {
      files.save(configuration);
      persistedConfigurationIndex = configuration.index();
    }
    SortedMap<MemberId, MemberAddress> addresses = committedAddresses(cluster, applied.state());
    if (!addresses.equals(known)) {
      files.save(addresses);
      update(addresses);
    }
  }

  /**
   * Returns the addresses of all admitted members, and of dismissed members that have not left yet.
   */
  private SortedMap<MemberId, MemberAddress> committedAddresses(
      RaftClusterContext cluster, ReplicatedState state) {
    SortedMap<MemberId, MemberAddress> addresses = new TreeMap<>(state.admitted());
    known.forEach((member, address) -> {
      if (cluster.getMember(LocalMembershipService.toAtomix(member)) != null) {
        addresses.putIfAbsent(member, address);
      }
    });
    return addresses;
  }
}
