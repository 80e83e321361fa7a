package org.personalcontainers.manager.cluster.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;

/**
 * One pass of the membership controller: it queries all managers, and then removes a member or adds
 * members. If the pass is interrupted, the next one continues from the observed state.
 */
final class MembershipPass {
  private final DocumentStore store;
  private final MembershipContext context;
  private final LeadershipTransfer transfer;
  private final SequencedSet<NodeName> desired;
  private final SortedMap<NodeName, NodeSpec> specNodes;
  private final SortedMap<NodeName, NodeStatus> reachable;
  private final SortedMap<NodeName, ManagerStatus> statuses = new TreeMap<>();

  /**
   * Creates a pass.
   *
   * @param target the nodes that should be managers, in order of preference
   * @param reachable the nodes whose agents respond at their configured addresses
   */
  MembershipPass(
      DocumentStore store,
      MembershipContext context,
      SequencedSet<NodeName> target,
      SortedMap<NodeName, NodeStatus> reachable) {
    this.store = store;
    this.context = context;
    this.specNodes = context.state().spec().nodes();
    this.reachable = reachable;
    this.transfer = new LeadershipTransfer(store, context, target);
    this.desired = transfer.interimTarget();
  }

  /** Runs the pass and records its changes in the event log. Blocks. */
  void run() throws InterruptedException {
    queryManagers();
    new MemberAddressUpdater(store, context, reachable).updateOne(this::isResponding);
    new EncryptionKeyDistributor(context, this::isResponding).reconcile(statuses);
    Optional<MemberId> leaving = memberToRemove();
    if (leaving.isPresent()) {
      remove(leaving.get());
    } else if (countResponding(store.members().keySet()) == store.members().size()) {
      if (transfer.isReady(statuses)) {
        transfer.stepDown();
      } else {
        grow();
      }
    }
  }

  private void queryManagers() throws InterruptedException {
    SortedMap<NodeName, MemberCommand.Action> commands = new TreeMap<>();
    desired.forEach(node -> commands.put(node, new MemberCommand.Identify()));
    context.members().forEach(member -> commands.put(member.node(), new MemberCommand.Identify()));
    commands.remove(context.self().node());
    try (var _ = context.startSpan("query all managers")) {
      statuses.putAll(context.send(commands));
    }
  }

  private boolean isResponding(MemberId member) {
    return member.equals(context.self())
        || Optional.ofNullable(statuses.get(member.node()))
            .filter(status -> status.member().equals(member) && status.isInGroup(context.group()))
            .isPresent();
  }

  private int countResponding(Iterable<MemberId> members) {
    int count = 0;
    for (MemberId member : members) {
      count += isResponding(member) ? 1 : 0;
    }
    return count;
  }

  /** Prefers members that have lost their disks, and then members that are no longer desired. */
  private Optional<MemberId> memberToRemove() {
    List<MemberId> candidates = new ArrayList<>();
    store.members().keySet().stream().filter(this::isReplaced).forEach(candidates::add);
    store.members().keySet().stream()
        .filter(member -> isSurplus(member) && !isResponding(member))
        .forEach(candidates::add);
    if (desired.stream().allMatch(context::isMember)) {
      store.members().keySet().stream().filter(this::isSurplus).forEach(candidates::add);
    }
    return candidates.stream().filter(this::canRemove).findFirst();
  }

  /** Returns whether the member's node now runs a different manager. */
  private boolean isReplaced(MemberId member) {
    return specNodes.containsKey(member.node())
        && statuses.containsKey(member.node())
        && !isResponding(member);
  }

  /**
   * A member that is only missing from cluster.yml is not surplus, and while there is one, only
   * removed nodes are.
   */
  private boolean isSurplus(MemberId member) {
    return !desired.contains(member.node())
        && (context.isRemoved(member.node())
            || store.members().keySet().stream().noneMatch(this::isUnmanaged));
  }

  /**
   * Also true for a removed node that is the leader, which would otherwise remove all others and
   * remain as the last member.
   */
  private boolean isUnmanaged(MemberId member) {
    return !specNodes.containsKey(member.node())
        && (member.equals(context.self()) || !context.isRemoved(member.node()));
  }

  /** Requires the responding members to form a quorum both before and after the removal. */
  private boolean canRemove(MemberId member) {
    List<MemberId> before = List.copyOf(store.members().keySet());
    List<MemberId> after = new ArrayList<>(before);
    after.remove(member);
    return !member.equals(context.self()) && hasQuorum(before) && hasQuorum(after);
  }

  private boolean hasQuorum(List<MemberId> members) {
    return countResponding(members) * 2 > members.size();
  }

  private void remove(MemberId member) {
    if (hasLostStore(member) && context.resetMember(member).isEmpty()) {
      return;
    }
    List<DocumentWrite> writes = removalWrites(member);
    if (!writes.isEmpty() && !context.tryCommit(writes)) {
      return;
    }
    if (store.remove(member) instanceof StoreResult.Committed) {
      context.recordEvent(
          EventType.MANAGER_LEFT,
          member.node(),
          "manager left the Raft group (member " + member + ")");
    }
  }

  private List<DocumentWrite> removalWrites(MemberId member) {
    List<DocumentWrite> writes = new ArrayList<>(new InvitedManagers(store).removalWrites(member));
    if (!desired.contains(member.node())) {
      writes.add(new PendingManagerShutdowns(store).recordWrite(member));
    }
    return writes;
  }

  /**
   * Returns whether the manager has the same key but no store. It must not rejoin with this member
   * ID.
   */
  private boolean hasLostStore(MemberId member) {
    return !isResponding(member)
        && Optional.ofNullable(statuses.get(member.node()))
            .filter(status -> status.member().equals(member))
            .isPresent();
  }

  private void grow() throws InterruptedException {
    if (countToAdd(freeSlots()) == 0) {
      return;
    }
    List<RaftPeer> ready = new RaftMemberInviter(store, context, desired, statuses).invite();
    for (RaftPeer candidate : ready.subList(0, countToAdd(ready.size()))) {
      if (!tryAdd(candidate)) {
        return;
      }
    }
  }

  /** Keeps the number of voters odd, because two members tolerate no more failures than one. */
  private int countToAdd(int ready) {
    int missing = Math.min(freeSlots(), ready);
    return (countStaying() + missing) % 2 == 1 || missing == 0 ? missing : missing - 1;
  }

  /** Unmanaged members do not count towards the desired number. */
  private int freeSlots() {
    long unmanaged =
        store.members().keySet().stream()
            .filter(member -> isUnmanaged(member) && !desired.contains(member.node()))
            .count();
    return Math.max(0, desired.size() + (int) unmanaged - countStaying());
  }

  private int countStaying() {
    return (int) store.members().keySet().stream().filter(member -> !isSurplus(member)).count();
  }

  private boolean tryAdd(RaftPeer candidate) {
    StoreResult result = add(candidate);
    if (result instanceof StoreResult.Committed) {
      context.recordJoined(candidate.member());
      return true;
    }
    context.logProblem(
        "cannot add " + candidate.member() + " to the Raft group: " + result.describe());
    return false;
  }

  private StoreResult add(RaftPeer candidate) {
    try (var _ = context.startSpan("add the manager on " + candidate.member().node())) {
      return store.add(candidate.member(), candidate.address());
    }
  }

  /**
   * Sends the encryption keys to Raft members that lack them, for example after losing the key
   * file.
   *
   * @param responds tests whether a member responds with its expected identity
   */
  private record EncryptionKeyDistributor(MembershipContext context, Predicate<MemberId> responds) {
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

  /**
   * Transfers leadership away from a leader that should no longer be a manager. A leader cannot
   * remove itself, so it steps down and the next leader removes it.
   *
   * @param target the nodes that should be managers, in order of preference
   */
  private record LeadershipTransfer(
      DocumentStore store, MembershipContext context, SequencedSet<NodeName> target) {
    /** A leader that is only missing from cluster.yml, and was not removed, stays. */
    private boolean isDue() {
      NodeName self = context.self().node();
      boolean unmanaged =
          !context.state().spec().nodes().containsKey(self) && !context.isRemoved(self);
      return !target.isEmpty() && !target.contains(self) && !unmanaged;
    }

    /**
     * Returns the target until the transfer. The leader takes the slot of a node that has not
     * joined yet, never that of a member.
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
     * Blocks. If the others elect no leader, this manager is elected again and a later pass
     * retries.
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

  /**
   * Updates Raft member addresses to match cluster.yml: one member per pass, and the leader last. A
   * reachable agent does not prove that the Raft port is reachable, so a moved member must respond
   * before the next one is moved.
   *
   * @param reachable the nodes whose agents respond at their configured addresses
   */
  private record MemberAddressUpdater(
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
}
