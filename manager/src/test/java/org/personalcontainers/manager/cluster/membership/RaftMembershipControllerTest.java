package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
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
import org.personalcontainers.transport.identity.RevokedKeys;

/** Tests the controller with an in-memory group and fake managers. */
final class RaftMembershipControllerTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final Ledger EMPTY_LEDGER = Ledger.empty(new ClusterId("test"));
  private static final Set<String> MUTATING_METHODS =
      Set.of("send", "stop", "commit", "add", "remove");

  @TempDir private Path directory;

  private InMemoryRaftGroup group = new InMemoryRaftGroup();
  private DocumentStore store = group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private FakeManagers managers = new FakeManagers(group);
  private final List<String> events = new ArrayList<>();
  private PlanningInput input = FreshNodes.input(1);

  private void bootstrap(int nodes) {
    group = new InMemoryRaftGroup();
    store = group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
    managers = new FakeManagers(group);
    input = FreshNodes.input(nodes);
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    store.commit(
        1,
        List.of(
            ClusterStateDocument.write(state(), DocumentWrite.ABSENT),
            new DocumentWrite.Put(
                new DocumentName("authority"),
                DocumentWrite.ABSENT,
                DocumentContent.of(ca.pem()))));
  }

  private ClusterState state() {
    return ClusterState.initial(input.spec(), input.ledger());
  }

  private StoreEncryption encryption(DocumentStore target) {
    try {
      return new StoreEncryption(target, EncryptionKeyring.load(directory.resolve("vault.json")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<ReconcilePass> pass() {
    return Optional.of(
        new ReconcilePass(store.role().term(), state(), input, new Plan(List.of(), List.of()), 0));
  }

  private RaftMembershipController controller(DocumentStore target, ManagerClient client) {
    StoreEncryption encryption = encryption(target);
    return TestMembershipControllers.create(encryption, FIRST, client, this::pass, events);
  }

  private void runPasses(int count) throws InterruptedException {
    for (int i = 0; i < count; i++) {
      controller(store, managers).runPass();
    }
  }

  private Set<String> nodes() {
    Set<String> nodes = new TreeSet<>();
    store.members().keySet().forEach(member -> nodes.add(member.node().value()));
    return nodes;
  }

  @Test
  void addsThreeManagersForThreeNodes() throws InterruptedException {
    bootstrap(3);
    runPasses(1);
    assertEquals(Set.of("pi1", "pi2", "pi3"), nodes());
    assertEquals(
        new MemberAddress("192.168.1.12", 7673),
        store.members().get(managers.statusOf(new NodeName("pi2")).member()));
  }

  @Test
  void addsFiveManagersForSevenNodes() throws InterruptedException {
    bootstrap(7);
    runPasses(1);
    assertEquals(Set.of("pi1", "pi2", "pi3", "pi4", "pi5"), nodes());
  }

  @Test
  void doesNotGrowToTwoMembers() throws InterruptedException {
    bootstrap(3);
    managers.offline.add(new NodeName("pi2"));
    runPasses(3);
    assertEquals(Set.of("pi1"), nodes());
    RaftMembershipController controller = controller(store, managers);
    controller.runPass();
    assertEquals(Map.of(new NodeName("pi2"), "pi2 is off"), controller.unreachable());
    managers.offline.clear();
    controller.runPass();
    assertEquals(Map.of(), controller.unreachable());
    assertEquals(3, store.members().size());
  }

  @Test
  void rejoinsAsNewMemberAfterDiskLoss() throws InterruptedException {
    bootstrap(3);
    runPasses(1);
    MemberId former = managers.statusOf(new NodeName("pi3")).member();
    managers.loseDisk(new NodeName("pi3"));
    runPasses(2);
    assertFalse(store.members().containsKey(former));
    assertTrue(store.members().containsKey(managers.statusOf(new NodeName("pi3")).member()));
    assertEquals(
        new RevokedKeys(List.of(former.fingerprint())),
        RevocationList.of(store.all()),
        "its former key is revoked");
    assertEquals(3, store.members().size());
  }

  @Test
  void replacesKeyAfterStoreLoss() throws InterruptedException {
    bootstrap(3);
    runPasses(1);
    MemberId former = managers.statusOf(new NodeName("pi3")).member();
    managers.loseStore(new NodeName("pi3"));
    runPasses(3);
    assertFalse(store.members().containsKey(former));
    assertEquals(3, store.members().size());
  }

  /** A bootstrap started on that node but was completed on another one. */
  @Test
  void addsManagerFromOtherGroupOnlyIfItsStoreIsEmpty() throws InterruptedException {
    bootstrap(3);
    managers.joinOtherGroup(new NodeName("pi3"));
    runPasses(2);
    assertEquals(Set.of("pi1"), nodes());
    assertTrue(events.contains("the manager on pi3 belongs to the Raft group of another cluster"));
    managers.withEmptyStore.add(new NodeName("pi3"));
    runPasses(1);
    assertEquals(Set.of("pi1", "pi2", "pi3"), nodes());
  }

  /** Two of the three members must keep responding. */
  @Test
  void doesNotRemoveMemberWithoutQuorum() throws InterruptedException {
    bootstrap(3);
    runPasses(1);
    managers.loseDisk(new NodeName("pi3"));
    managers.offline.add(new NodeName("pi2"));
    runPasses(3);
    assertEquals(3, store.members().size());
  }

  /** Returns an input in which one of the nodes is missing from the spec. */
  private static PlanningInput without(String removedNode, int nodes, Ledger ledger) {
    PlanningInput original = FreshNodes.input(nodes);
    var remaining = new TreeMap<>(original.spec().nodes());
    remaining.remove(new NodeName(removedNode));
    return new PlanningInput(original.spec().withNodes(remaining), original.observations(), ledger);
  }

  @Test
  void keepsMembersWhenNodeIsOnlyMissingFromSpec() throws InterruptedException {
    bootstrap(3);
    runPasses(1);
    input = without("pi1", 3, EMPTY_LEDGER);
    runPasses(3);
    input = without("pi1", 3, EMPTY_LEDGER.withNodeRemoved(new NodeName("pi1")));
    runPasses(3);
    assertFalse(store.role() instanceof RaftRole.Leader, "a removed leader steps down");
    group.elect(FIRST);
    input = without("pi3", 4, EMPTY_LEDGER);
    runPasses(1);
    assertEquals(Set.of("pi1", "pi2", "pi3"), nodes());
    assertEquals(
        Optional.empty(),
        managers.statusOf(new NodeName("pi4")).group(),
        "pi4 must not be invited");
    MemberId former = managers.statusOf(new NodeName("pi2")).member();
    managers.loseDisk(new NodeName("pi2"));
    runPasses(2);
    assertEquals(Set.of("pi1", "pi2", "pi3"), nodes());
    assertFalse(
        store.members().containsKey(former), "a member that lost its disk is still replaced");
    managers.offline.add(new NodeName("pi3"));
    runPasses(3);
    assertEquals(3, store.members().size());
  }

  @Test
  void shrinksGroupAndStopsSurplusManagers() throws InterruptedException {
    bootstrap(3);
    runPasses(1);
    MemberId former = managers.statusOf(new NodeName("pi2")).member();
    input = without("pi3", 3, EMPTY_LEDGER.withNodeRemoved(new NodeName("pi3")));
    runPasses(3);
    assertEquals(Set.of("pi1"), nodes());
    assertEquals(List.of(new NodeName("pi2")), managers.dismissed);
    input = FreshNodes.input(3);
    runPasses(2);
    assertEquals(Set.of("pi1", "pi2", "pi3"), nodes());
    assertFalse(store.members().containsKey(former), "it must not rejoin with the same member ID");
  }

  @Test
  void invitesNoManagerWhenNotLeader() throws InterruptedException {
    bootstrap(3);
    group.clearLeader();
    runPasses(2);
    assertEquals(1, store.members().size());
  }

  private static final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1;
  }

  /** The next leader continues after a crash before or after any operation takes effect. */
  @Test
  void recoversFromCrashAtAnyPoint() throws InterruptedException {
    int crashes = 0;
    for (int point = 1; crash(point); point++) {
      crashes++;
      managers.loseDisk(new NodeName("pi3"));
      runPasses(4);
      assertEquals(Set.of("pi1", "pi2", "pi3"), nodes(), "after a crash at point " + point);
      store
          .members()
          .keySet()
          .forEach(member -> assertFalse(managers.lostMembers.contains(member)));
    }
    assertTrue(crashes >= 12, "only " + crashes + " crash points");
  }

  /** Returns false if the pass finished before that crash point. */
  private boolean crash(int point) throws InterruptedException {
    bootstrap(3);
    AtomicInteger remaining = new AtomicInteger(point);
    RaftMembershipController controller =
        controller(
            crashing(DocumentStore.class, store, remaining),
            crashing(ManagerClient.class, managers, remaining));
    try {
      controller.runPass();
      return remaining.get() <= 0;
    } catch (SimulatedCrash crash) {
      return true;
    }
  }

  /** Each mutating call has two crash points: before it and after it. */
  private static <T> T crashing(Class<T> type, T original, AtomicInteger remaining) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              boolean mutating = MUTATING_METHODS.contains(method.getName());
              if (mutating && remaining.decrementAndGet() <= 0) {
                throw new SimulatedCrash();
              }
              try {
                Object result = method.invoke(original, arguments);
                if (mutating && remaining.decrementAndGet() <= 0) {
                  throw new SimulatedCrash();
                }
                return result;
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            }));
  }
}
