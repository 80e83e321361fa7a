package org.personalcontainers.manager.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.membership.RaftMembershipController.MembershipSchedule;
import org.personalcontainers.manager.cluster.membership.RaftMembershipController.OutdatedLeaderHandover;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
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

/** The first member is the leader and has not run a reconcile pass yet. */
final class OutdatedLeaderHandoverTest {
  private static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final MemberId SECOND = new MemberId(new NodeName("pi2"), "fedcba9876543210");
  private static final DocumentWrite NEWER_FORMAT =
      new DocumentWrite.Put(
          ClusterStateDocument.NAME, DocumentWrite.ABSENT, DocumentContent.of("{\"epoch\":1}"));
  private static final DocumentWrite CURRENT_FORMAT =
      ClusterStateDocument.write(
          ClusterState.initial(FreshNodes.spec(2), Ledger.empty(new ClusterId("test"))),
          DocumentWrite.ABSENT);

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore store =
      group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final StoreEncryption encryption;
  private long now;
  private final OutdatedLeaderHandover handover;

  OutdatedLeaderHandoverTest(@TempDir Path directory) throws IOException {
    encryption =
        new StoreEncryption(store, EncryptionKeyring.load(directory.resolve("vault.json")));
    RaftMembershipController.Services services =
        new RaftMembershipController.Services(
            store,
            encryption,
            FakeManagers.GROUP,
            FIRST,
            new FakeManagers(group),
            Stopwatch.NOOP,
            (_, subject, message) -> events.add(subject.name() + " " + message),
            events::add);
    handover = new OutdatedLeaderHandover(services, () -> now);
  }

  private void commit(DocumentWrite write) {
    store.commit(store.role().term(), List.of(write));
  }

  private void joinSecond() {
    group.open(SECOND);
    store.add(SECOND, new MemberAddress("192.168.1.12", 7673));
  }

  private boolean isLeader() {
    return store.role() instanceof RaftRole.Leader;
  }

  private void attempt() {
    if (handover.isDue()) {
      handover.run(store.role().term());
    }
  }

  @Test
  void stepsDownAndStaysMemberWhenStateIsUnreadable() {
    joinSecond();
    commit(NEWER_FORMAT);
    try (RaftMembershipController _ =
        RaftMembershipController.start(
            new RaftMembershipController.Services(
                store,
                encryption,
                FakeManagers.GROUP,
                FIRST,
                new FakeManagers(group),
                Stopwatch.NOOP,
                (_, subject, message) -> events.add(subject.name() + " " + message),
                events::add),
            Optional::empty)) {
      eventually("the event is recorded", () -> !events.isEmpty());
    }
    assertFalse(isLeader());
    assertEquals(2, store.members().size());
    assertTrue(events.getFirst().startsWith("pi1 manager is too old"), events.toString());
  }

  @Test
  void stepsDownWhenSchemaVersionIsNewer() {
    joinSecond();
    commit(CURRENT_FORMAT);
    commit(
        new DocumentWrite.Put(
            new DocumentName("schema"),
            DocumentWrite.ABSENT,
            DocumentContent.of("{\"version\":999}")));
    attempt();
    assertFalse(isLeader());
  }

  @Test
  void staysLeaderWhenStateIsReadable() {
    joinSecond();
    attempt();
    commit(CURRENT_FORMAT);
    attempt();
    assertTrue(isLeader(), events.toString());
  }

  @Test
  void doesNotStepDownAsOnlyMember() {
    commit(NEWER_FORMAT);
    assertFalse(handover.isDue());
  }

  /** The other managers may be outdated too. */
  @Test
  void waitsOneMinuteAfterReelection() {
    joinSecond();
    commit(NEWER_FORMAT);
    attempt();
    assertFalse(isLeader());
    group.elect(FIRST);
    now += OutdatedLeaderHandover.MIN_INTERVAL.toNanos() - 1;
    attempt();
    assertTrue(isLeader());
    now++;
    attempt();
    assertFalse(isLeader());
  }

  /** Without quorum, it cannot confirm its leadership or read the latest state. */
  @Test
  void retriesSoonWithoutQuorum() {
    joinSecond();
    commit(NEWER_FORMAT);
    group.isolate(FIRST);
    attempt();
    assertTrue(isLeader());
    group.heal(FIRST);
    now += MembershipSchedule.MIN_INTERVAL.toNanos();
    attempt();
    assertFalse(isLeader());
  }
}
