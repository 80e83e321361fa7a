package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.transport.identity.ClusterCa;

/** Tests three Raft members whose leader, the second one, should no longer be a manager. */
final class LeadershipTransferTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final NodeName PI4 = new NodeName("pi4");
  private static final Ledger EMPTY_LEDGER = Ledger.empty(new ClusterId("test"));

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final FakeManagers managers = new FakeManagers(group);
  private final MemberId second = managers.statusOf(PI2).member();
  private final DocumentStore initialStore =
      group.bootstrap(second, new MemberAddress("192.168.1.12", 7673));
  private final List<String> events = new ArrayList<>();
  private final EncryptionKeyring keyring;
  private PlanningInput input = FreshNodes.input(3);

  /** All leaders share the same keyring. */
  LeadershipTransferTest(@TempDir Path directory) throws IOException {
    keyring = EncryptionKeyring.load(directory.resolve("vault.json"));
  }

  @BeforeEach
  void growToThreeMembers() throws InterruptedException {
    managers.joinWithoutKeys(PI2);
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    new StoreEncryption(initialStore, keyring)
        .store()
        .commit(
            1,
            List.of(
                new DocumentWrite.Put(
                    new DocumentName("authority"),
                    DocumentWrite.ABSENT,
                    DocumentContent.of(ca.pem()))));
    runPasses(1);
    assertEquals(Set.of(PI1, PI2, PI3), raftMembers());
  }

  static PlanningInput inputWithManagers(int nodes, Ledger ledger, NodeName... desired) {
    ClusterSpec spec = FreshNodes.spec(nodes);
    return new PlanningInput(
        spec.toBuilder()
            .managers(new ManagerSelection.Listed(new TreeSet<>(List.of(desired))))
            .build(),
        FreshNodes.input(nodes).observations(),
        ledger);
  }

  private MemberId leader() {
    return initialStore.role() instanceof RaftRole.Follower(MemberId leader, _) ? leader : second;
  }

  private Set<NodeName> raftMembers() {
    Set<NodeName> raftMembers = new TreeSet<>();
    group.open(leader()).members().keySet().forEach(member -> raftMembers.add(member.node()));
    return raftMembers;
  }

  /** Runs each pass on the current leader. */
  private void runPasses(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      DocumentStore store = group.open(leader());
      StoreEncryption encryption = new StoreEncryption(store, keyring);
      TestMembershipControllers.create(
              encryption, leader(), managers, () -> Optional.of(pass(store.role().term())), events)
          .runPass();
    }
  }

  private ReconcilePass pass(long term) {
    ClusterState state = ClusterState.initial(input.spec(), input.ledger());
    return new ReconcilePass(term, state, input, new Plan(List.of(), List.of()), 0);
  }

  @Test
  void shrinksToDesiredManagerByTransferringLeadership() throws InterruptedException {
    input = inputWithManagers(2, EMPTY_LEDGER.withNodeRemoved(PI3), PI1);
    runPasses(1);
    assertEquals(Set.of(PI1, PI2), raftMembers());
    runPasses(1);
    assertEquals(PI1, leader().node(), events.toString());
    runPasses(2);
    assertEquals(Set.of(PI1), raftMembers());
    assertEquals(List.of(PI2), managers.dismissed);
  }

  @Test
  void replacesLeaderWithAnotherNode() throws InterruptedException {
    input = inputWithManagers(4, EMPTY_LEDGER, PI1, PI3, PI4);
    runPasses(4);
    assertEquals(Set.of(PI1, PI3, PI4), raftMembers());
    assertEquals(List.of(PI2), managers.dismissed);
  }

  /** Two nodes remain, of which only one should be a manager. */
  @Test
  void removedLeaderYieldsEvenIfAnotherMemberIsNotDesired() throws InterruptedException {
    PlanningInput three = inputWithManagers(3, EMPTY_LEDGER.withNodeRemoved(PI2), PI1);
    input =
        new PlanningInput(
            three.spec().withoutNodes(Set.of(PI2)),
            SortedCopies.without(three.observations(), PI2),
            three.ledger());

    runPasses(6);

    assertEquals(Set.of(PI1), raftMembers(), events.toString());
  }

  /** It would be elected but could not decrypt anything. */
  @Test
  void doesNotTransferToMemberWithoutKeys() throws InterruptedException {
    input = inputWithManagers(2, EMPTY_LEDGER.withNodeRemoved(PI3), PI1);
    managers.droppingKeys.add(PI1);
    managers.loseKeys(PI1);
    runPasses(4);
    assertEquals(second, leader());
    assertTrue(raftMembers().contains(PI1), "it is still a desired manager");
    managers.droppingKeys.clear();
    runPasses(2);
    assertEquals(Set.of(PI1), raftMembers());
  }
}
