package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.NodeName;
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

/** Tests a manager that was replaced while its node was off. */
final class PendingManagerShutdownsTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final NodeName PI1 = FIRST.node();
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final NodeName PI4 = new NodeName("pi4");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore store =
      group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private final FakeManagers managers = new FakeManagers(group);
  private final List<String> events = new ArrayList<>();
  private final StoreEncryption encryption;
  private PlanningInput input = inputWithManagers(4, PI1, PI2, PI4);

  PendingManagerShutdownsTest(@TempDir Path directory) throws IOException {
    encryption =
        new StoreEncryption(store, EncryptionKeyring.load(directory.resolve("vault.json")));
  }

  @BeforeEach
  void replaceFourthWhileOffline() throws InterruptedException {
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    store.commit(
        1,
        List.of(
            new DocumentWrite.Put(
                new DocumentName("authority"),
                DocumentWrite.ABSENT,
                DocumentContent.of(ca.pem()))));
    runPasses(1);
    assertEquals(Set.of(PI1, PI2, PI4), raftMembers());
    managers.offline.add(PI4);
    input = inputWithManagers(4, PI1, PI2, PI3);
    runPasses(3);
    assertEquals(Set.of(PI1, PI2, PI3), raftMembers());
  }

  private static PlanningInput inputWithManagers(int nodes, NodeName... desired) {
    return LeadershipTransferTest.inputWithManagers(
        nodes, Ledger.empty(new ClusterId("test")), desired);
  }

  private void runPasses(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      TestMembershipControllers.create(
              encryption, FIRST, managers, () -> Optional.of(pass()), events)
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

  private long dismissalCount() {
    return store.all().keySet().stream()
        .filter(name -> name.value().startsWith("dismissed/"))
        .count();
  }

  @Test
  void stopsManagerOnceWhenNodeReturns() throws InterruptedException {
    assertEquals(List.of(), managers.dismissed);
    managers.offline.clear();
    runPasses(3);
    assertEquals(List.of(PI4), managers.dismissed);
    assertEquals(0, dismissalCount());
  }

  /** Each attempt would add seconds to every health check. */
  @Test
  void doesNotContactOfflineNode() throws InterruptedException {
    PlanningInput original = input;
    var observations = new TreeMap<>(original.observations());
    observations.remove(PI4);
    input = new PlanningInput(original.spec(), observations, original.ledger());
    events.clear();
    runPasses(2);
    assertEquals(List.of(), events);
    assertEquals(1, dismissalCount());
  }

  @Test
  void doesNotStopManagerThatIsDesiredAgain() throws InterruptedException {
    managers.offline.clear();
    input = inputWithManagers(4, PI1, PI3, PI4);
    runPasses(3);
    assertEquals(Set.of(PI1, PI3, PI4), raftMembers());
    assertEquals(List.of(PI2), managers.dismissed);
    assertEquals(0, dismissalCount());
  }

  @Test
  void dropsRecordWhenNodeLeavesSpec() throws InterruptedException {
    input = inputWithManagers(3, PI1, PI2, PI3);
    runPasses(1);
    assertEquals(0, dismissalCount());
  }
}
