package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;

/** The cluster state is written and read back completely or not at all. */
final class RaftStateStoreTest {
  private static final DocumentName HISTORY = new DocumentName("history/1");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final InMemoryRaftGroup.InMemoryStore store =
      group.bootstrap(
          new MemberId(new NodeName("pi1"), "0123456789abcdef"),
          new MemberAddress("192.168.1.11", 7673));
  private final RaftStateStore stateStore = new RaftStateStore(store, Runnable::run, Runnable::run);
  private final List<CommitResult> results = new ArrayList<>();
  private final ClusterState state =
      ClusterState.initial(
          FreshNodes.spec(3),
          Ledger.empty(new ClusterId("test")).withApproval(new ApprovalId("0123456789")));

  private void bootstrap() {
    assertInstanceOf(
        StoreResult.Committed.class,
        store.commit(1, List.of(ClusterStateDocument.write(state, DocumentWrite.ABSENT))));
    stateStore.confirmLeadership(1, results::add);
  }

  @Test
  void readsStateAsWritten() {
    bootstrap();
    ClusterState next = state.withSpec(FreshNodes.spec(4)).withSupersededBy(new Fence(1, 9, 3));
    stateStore.commit(1, next, List.of(), results::add);
    assertEquals(List.of(new CommitResult.Committed(), new CommitResult.Committed()), results);
    assertEquals(Optional.of(next), stateStore.state());
    assertEquals(Optional.of(next), ClusterStateDocument.of(store));
  }

  @Test
  void hasNoStateBeforeBootstrap() {
    stateStore.confirmLeadership(1, results::add);
    assertEquals(List.of(new CommitResult.Committed()), results);
    assertEquals(Optional.empty(), stateStore.state());
  }

  @Test
  void commitsAdditionalWritesAtomically() {
    bootstrap();
    DocumentWrite write =
        new DocumentWrite.Put(HISTORY, DocumentWrite.ABSENT, DocumentContent.of("first"));
    stateStore.commit(1, state.withSpec(FreshNodes.spec(4)), List.of(write), results::add);
    stateStore.commit(1, state.withSpec(FreshNodes.spec(5)), List.of(write), results::add);
    assertInstanceOf(CommitResult.Rejected.class, results.getLast());
    assertEquals(4, ClusterStateDocument.of(store).orElseThrow().spec().nodes().size());
  }

  @Test
  void rejectsCommitAfterConcurrentWrite() {
    bootstrap();
    RaftStateStore other = new RaftStateStore(store, Runnable::run, Runnable::run);
    other.confirmLeadership(1, results::add);
    other.commit(1, state.withSpec(FreshNodes.spec(4)), List.of(), results::add);
    stateStore.commit(1, state.withSpec(FreshNodes.spec(5)), List.of(), results::add);
    assertInstanceOf(CommitResult.Rejected.class, results.getLast());
    stateStore.confirmLeadership(1, results::add);
    stateStore.commit(1, state.withSpec(FreshNodes.spec(5)), List.of(), results::add);
    assertEquals(new CommitResult.Committed(), results.getLast());
  }

  @Test
  void reportsLostResponseAsUnknownAndWrongTermAsRejected() {
    bootstrap();
    group.dropResponses(true);
    stateStore.commit(1, state.withSpec(FreshNodes.spec(4)), List.of(), results::add);
    assertInstanceOf(CommitResult.Unknown.class, results.getLast());
    group.dropResponses(false);
    stateStore.confirmLeadership(7, results::add);
    assertInstanceOf(CommitResult.Rejected.class, results.getLast());
  }

  @Test
  void reportsStoreExceptionAsUnknown() {
    bootstrap();
    DocumentWrite write =
        new DocumentWrite.Put(HISTORY, DocumentWrite.ABSENT, DocumentContent.of("x"));
    stateStore.commit(1, state.withSpec(FreshNodes.spec(4)), List.of(write, write), results::add);
    assertInstanceOf(CommitResult.Unknown.class, results.getLast());
  }

  @Test
  void rejectsStateInUnknownFormat() {
    store.commit(
        1,
        List.of(
            new DocumentWrite.Put(
                ClusterStateDocument.NAME,
                DocumentWrite.ABSENT,
                DocumentContent.of("{\"epoch\":1}"))));
    stateStore.confirmLeadership(1, results::add);
    assertInstanceOf(CommitResult.Rejected.class, results.getLast());
    assertEquals(Optional.empty(), stateStore.state());
  }

  @Test
  void reportsRemedyForWriteThatIsTooLarge() {
    bootstrap();
    DocumentContent content = DocumentContent.of("x".repeat(2 << 20));
    DocumentWrite write = new DocumentWrite.Put(HISTORY, DocumentWrite.ABSENT, content);
    stateStore.commit(1, state, List.of(write), results::add);
    assertEquals(
        Optional.of("remove unused stacks or secrets to free space"),
        assertInstanceOf(CommitResult.Rejected.class, results.getLast()).remedy());
  }
}
