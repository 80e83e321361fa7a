package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.RevokedKeys;

/** Tests a change of the desired managers while a manager is joining or leaving. */
final class InterruptedMembershipChangeTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final NodeName PI1 = FIRST.node();
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final NodeName PI4 = new NodeName("pi4");
  private static final Ledger EMPTY_LEDGER = Ledger.empty(new ClusterId("test"));

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore store =
      group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private final FakeManagers managers = new FakeManagers(group);
  private final StoreEncryption encryption;
  private PlanningInput input =
      LeadershipTransferTest.inputWithManagers(4, EMPTY_LEDGER, PI1, PI2, PI3);

  InterruptedMembershipChangeTest(@TempDir Path directory) throws IOException {
    encryption =
        new StoreEncryption(store, EncryptionKeyring.load(directory.resolve("vault.json")));
  }

  @BeforeEach
  void bootstrap() {
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    store.commit(
        1,
        List.of(
            new DocumentWrite.Put(
                new DocumentName("authority"),
                DocumentWrite.ABSENT,
                DocumentContent.of(ca.pem()))));
  }

  private void runPasses(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      TestMembershipControllers.create(
              encryption, FIRST, managers, () -> Optional.of(pass()), new ArrayList<>())
          .runPass();
    }
  }

  private ReconcilePass pass() {
    ClusterState state = ClusterState.initial(input.spec(), input.ledger());
    return new ReconcilePass(store.role().term(), state, input, new Plan(List.of(), List.of()), 0);
  }

  private Set<NodeName> raftMembers() {
    Set<NodeName> raftMembers = new TreeSet<>();
    store.members().keySet().forEach(member -> raftMembers.add(member.node()));
    return raftMembers;
  }

  private RevokedKeys revokedKeys() {
    return RevocationList.of(store.all(), store.members().keySet());
  }

  private static RevokedKeys only(MemberId member) {
    return new RevokedKeys(List.of(member.fingerprint()));
  }

  /** A group of four needs three votes, which can include the member that is being removed. */
  @Test
  void keepsKeyValidUntilMemberIsRemoved() throws InterruptedException {
    runPasses(1);
    MemberId third = managers.statusOf(PI3).member();
    input = LeadershipTransferTest.inputWithManagers(4, EMPTY_LEDGER, PI1, PI2, PI4);
    runPasses(1);
    group.hangRemovals(true);
    runPasses(1);
    assertEquals(Set.of(PI1, PI2, PI3, PI4), raftMembers());
    assertEquals(only(third), RevocationList.of(store.all()), "its removal has started");
    assertEquals(RevokedKeys.NONE, revokedKeys());
    input = LeadershipTransferTest.inputWithManagers(4, EMPTY_LEDGER, PI1, PI2, PI3);
    runPasses(1);
    assertEquals(RevokedKeys.NONE, revokedKeys());
    group.hangRemovals(false);
    MemberId fourth = managers.statusOf(PI4).member();
    runPasses(1);
    assertEquals(Set.of(PI1, PI2, PI3), raftMembers());
    assertEquals(only(fourth), revokedKeys());
  }

  /** Two members tolerate no more failures than one, so the invited manager waits for a third. */
  private void inviteOnly(NodeName waiting, NodeName offline) throws InterruptedException {
    managers.offline.add(offline);
    runPasses(1);
    assertEquals(Set.of(PI1), raftMembers());
    assertEquals(Optional.of(FakeManagers.GROUP), managers.statusOf(waiting).group());
  }

  @Test
  void stopsInvitedManagerThatIsNoLongerDesired() throws InterruptedException {
    inviteOnly(PI3, PI2);
    MemberId third = managers.statusOf(PI3).member();
    input = LeadershipTransferTest.inputWithManagers(4, EMPTY_LEDGER, PI1);
    runPasses(2);
    assertEquals(List.of(PI3), managers.dismissed);
    assertEquals(only(third), revokedKeys());
    managers.offline.clear();
    input = LeadershipTransferTest.inputWithManagers(4, EMPTY_LEDGER, PI1, PI2, PI3);
    runPasses(2);
    assertEquals(Set.of(PI1, PI2, PI3), raftMembers());
  }

  /** If it were just becoming a member, stopping it would cost the group a vote. */
  @Test
  void removesInvitedManagerBeforeStoppingIt() throws InterruptedException {
    inviteOnly(PI3, PI2);
    input = LeadershipTransferTest.inputWithManagers(4, EMPTY_LEDGER, PI1);
    group.hangRemovals(true);
    runPasses(2);
    assertEquals(List.of(), managers.dismissed);
    group.hangRemovals(false);
    runPasses(1);
    assertEquals(List.of(PI3), managers.dismissed);
  }

  @Test
  void revokesInvitedManagerOfRemovedNode() throws InterruptedException {
    inviteOnly(PI3, PI2);
    MemberId third = managers.statusOf(PI3).member();
    input = LeadershipTransferTest.inputWithManagers(2, EMPTY_LEDGER.withNodeRemoved(PI3), PI1);
    runPasses(2);
    assertEquals(List.of(), managers.dismissed);
    assertEquals(only(third), revokedKeys());
  }
}
