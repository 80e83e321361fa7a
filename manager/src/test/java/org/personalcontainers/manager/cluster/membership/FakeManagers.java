package org.personalcontainers.manager.cluster.membership;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.NodePublicKey;

/** Simulates the managers of the other nodes, each with its own disk. */
final class FakeManagers implements ManagerClient {
  static final String GROUP = "g1";
  static final EncryptionKeyring.KeyIds NO_KEYS = new EncryptionKeyring.KeyIds(new TreeSet<>());

  final Set<NodeName> offline = new HashSet<>();
  final List<NodeName> dismissed = new ArrayList<>();

  /** The nodes that fail to store encryption keys. */
  final Set<NodeName> droppingKeys = new HashSet<>();

  /** The nodes whose store is empty, whichever group it belongs to. */
  final Set<NodeName> withEmptyStore = new HashSet<>();

  final Set<MemberId> lostMembers = new HashSet<>();
  private final SortedMap<NodeName, ManagerStatus> managers = new TreeMap<>();
  private final InMemoryRaftGroup group;

  FakeManagers(InMemoryRaftGroup group) {
    this.group = group;
  }

  static NodePublicKey freshKey() {
    return NodePublicKey.of(TlsIdentity.selfSigned("fake").publicKey());
  }

  synchronized ManagerStatus statusOf(NodeName node) {
    return managers.computeIfAbsent(
        node, name -> new ManagerStatus(name, freshKey(), 7673, Optional.empty(), NO_KEYS));
  }

  /** Simulates a new system disk. */
  synchronized void loseDisk(NodeName node) {
    lostMembers.add(statusOf(node).member());
    managers.remove(node);
  }

  /** Simulates copying a disk on which a manager has already run. */
  synchronized void cloneDisk(NodeName from, NodeName to) {
    managers.put(to, new ManagerStatus(to, statusOf(from).key(), 7673, Optional.empty(), NO_KEYS));
  }

  /** Simulates losing the store but not the identity key. */
  synchronized void loseStore(NodeName node) {
    managers.put(
        node, new ManagerStatus(node, statusOf(node).key(), 7673, Optional.empty(), NO_KEYS));
  }

  /** Simulates losing only the encryption key file. */
  synchronized void loseKeys(NodeName node) {
    ManagerStatus status = statusOf(node);
    managers.put(
        node, new ManagerStatus(node, status.key(), status.port(), status.group(), NO_KEYS));
  }

  /** Simulates a bootstrap of another cluster on the node. */
  synchronized void joinOtherGroup(NodeName node) {
    update(statusOf(node), Optional.of("g2"), List.of());
  }

  synchronized void joinWithoutKeys(NodeName node) {
    update(statusOf(node), Optional.of(GROUP), List.of());
    group.open(statusOf(node).member());
  }

  @Override
  public synchronized ManagerStatus send(NodeSpec node, Fence fence, MemberCommand command)
      throws IOException {
    checkReachable(node);
    ManagerStatus status = statusOf(node.name());
    switch (command.action()) {
      case MemberCommand.Identify identify -> {}
      case MemberCommand.Join join -> {
        if (status.group().isEmpty() || withEmptyStore.remove(node.name())) {
          update(status, Optional.of(join.group()), List.of(join.encryptionKeys()));
          group.open(status.member());
        }
      }
      case MemberCommand.StoreKeys(EncryptionKeyring.Keys keySet) ->
          update(status, status.group(), List.of(keySet));
      case MemberCommand.Reset(MemberId former) -> {
        if (status.member().equals(former)) {
          loseDisk(node.name());
        }
      }
    }
    return statusOf(node.name());
  }

  private void checkReachable(NodeSpec node) throws IOException {
    if (offline.contains(node.name())) {
      throw new IOException(node.name() + " is off");
    }
  }

  private void update(
      ManagerStatus status, Optional<String> inGroup, List<EncryptionKeyring.Keys> additional) {
    SortedSet<EncryptionKeyId> keys = keys(status.node());
    additional.forEach(keySet -> keySet.keys().forEach(key -> keys.add(key.id())));
    EncryptionKeyring.KeyIds keyIds =
        droppingKeys.contains(status.node()) ? NO_KEYS : new EncryptionKeyring.KeyIds(keys);
    managers.put(
        status.node(), new ManagerStatus(status.node(), status.key(), 7673, inGroup, keyIds));
  }

  /** Returns the node's encryption keys. */
  synchronized SortedSet<EncryptionKeyId> keys(NodeName node) {
    return new TreeSet<>(statusOf(node).encryptionKeys().keys());
  }

  @Override
  public synchronized void stop(NodeSpec node, Fence fence) throws IOException {
    checkReachable(node);
    dismissed.add(node.name());
  }
}
