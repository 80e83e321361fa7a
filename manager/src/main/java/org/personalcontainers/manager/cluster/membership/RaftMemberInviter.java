package org.personalcontainers.manager.cluster.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;

/**
 * Invites the managers that should be Raft members but are not yet. An invited manager serves no
 * requests until it is added.
 *
 * @param desired the nodes that should be managers, in order of preference
 * @param statuses the managers that responded; updated in place
 */
record RaftMemberInviter(
    DocumentStore store,
    MembershipContext context,
    SequencedSet<NodeName> desired,
    SortedMap<NodeName, ManagerStatus> statuses) {
  /**
   * Invites the candidates and returns those that can be added, in order of preference. Blocks
   * until all have created their stores.
   */
  List<RaftPeer> invite() throws InterruptedException {
    try (var _ = context.startSpan("invite all managers")) {
      statuses.putAll(context.send(prepareCommands()));
    }
    List<RaftPeer> ready = new ArrayList<>();
    for (ManagerStatus manager : candidates()) {
      if (isReady(manager)) {
        ready.add(toPeer(manager));
      } else if (isInOtherGroup(manager)) {
        context.logProblem(
            "the manager on " + manager.node() + " belongs to the Raft group of another cluster");
      }
    }
    return ready;
  }

  private List<ManagerStatus> candidates() {
    return desired.stream()
        .filter(node -> !context.isMember(node) && spec(node).isPresent())
        .flatMap(node -> Optional.ofNullable(statuses.get(node)).stream())
        .toList();
  }

  private Optional<NodeSpec> spec(NodeName node) {
    return Optional.ofNullable(context.state().spec().nodes().get(node));
  }

  private boolean isReady(ManagerStatus manager) {
    return manager.isInGroup(context.group())
        && manager.hasAllKeys(context.encryption().keyring())
        && new InvitedManagers(store).contains(manager.member());
  }

  /** The manager leaves that group if its store is empty, which only it can verify. */
  private boolean isInOtherGroup(ManagerStatus manager) {
    return manager.group().isPresent() && !manager.isInGroup(context.group());
  }

  /**
   * Records the invitations one at a time, so that the second of two managers with the same key
   * gets a new one.
   */
  private SortedMap<NodeName, MemberCommand.Action> prepareCommands() {
    SortedMap<NodeName, MemberCommand.Action> commands = new TreeMap<>();
    for (ManagerStatus status : candidates()) {
      if (!isReady(status)) {
        resetIfNeeded(status)
            .filter(manager -> recordInvitation(manager.member()))
            .ifPresent(manager -> commands.put(manager.node(), commandFor(manager)));
      }
    }
    return commands;
  }

  private Optional<ManagerStatus> resetIfNeeded(ManagerStatus status) {
    return needsReset(status) ? context.resetMember(status.member()) : Optional.of(status);
  }

  /** Returns whether another manager has the same key, or this manager is a former member. */
  private boolean needsReset(ManagerStatus manager) {
    InvitedManagers invited = new InvitedManagers(store);
    if (manager
        .group()
        .filter(group -> RaftGroupNames.isReplaced(group, context.group()))
        .isPresent()) {
      return true;
    }
    return manager.group().isEmpty()
        ? invited.hasClonedKey(manager)
        : manager.isInGroup(context.group()) && !invited.contains(manager.member());
  }

  private boolean recordInvitation(MemberId member) {
    InvitedManagers invited = new InvitedManagers(store);
    return invited.contains(member) || context.tryCommit(List.of(invited.recordWrite(member)));
  }

  /** A manager that has already created its store only needs the encryption keys. */
  private MemberCommand.Action commandFor(ManagerStatus manager) {
    return manager.isInGroup(context.group())
        ? new MemberCommand.StoreKeys(context.encryption().keyring().export())
        : joinCommand(manager);
  }

  private MemberCommand.Join joinCommand(ManagerStatus manager) {
    List<RaftPeer> members = new ArrayList<>();
    store.members().forEach((member, address) -> members.add(new RaftPeer(member, address)));
    MembershipContext.IssuedCertificate issued = context.issueCertificate(manager);
    return new MemberCommand.Join(
        context.group(),
        spec(manager.node()).orElseThrow().address(),
        members,
        issued.certificate(),
        issued.caCertificate(),
        context.encryption().keyring().export());
  }

  private RaftPeer toPeer(ManagerStatus manager) {
    String address = spec(manager.node()).orElseThrow().address().toString();
    return new RaftPeer(manager.member(), new MemberAddress(address, manager.port()));
  }
}
