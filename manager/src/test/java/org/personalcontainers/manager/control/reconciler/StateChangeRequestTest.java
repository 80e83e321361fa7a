package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

/** Requested changes are committed between passes, or rejected. */
final class StateChangeRequestTest {
  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  @Test
  void appliesChangesBetweenPassesAndReportsEachResult() {
    fixture.becomeIdleLeader();
    List<CommitResult> results = new ArrayList<>();
    fixture.reconciler.request(
        state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(state.spec())),
        results::add);
    fixture.reconciler.request(
        state -> new StateChangeRequest.Proposal.Rejected("invalid"), results::add);
    assertEquals(List.of(), results);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(
        List.of(new CommitResult.Rejected("invalid"), new CommitResult.Committed()), results);
    assertEquals(List.of("commit", "planned"), fixture.events);
    assertEquals(2, fixture.observeCalls.getLast().fence().revision());
  }

  @Test
  void commitsWritesToSameDocumentSeparately() {
    fixture.becomeIdleLeader();
    List<CommitResult> results = new ArrayList<>();
    DocumentWrite write =
        new DocumentWrite.Put(
            new DocumentName("list"), DocumentWrite.ABSENT, DocumentContent.of("x"));
    StateChangeRequest change =
        state -> new StateChangeRequest.Proposal.Accepted(state, List.of(write));
    fixture.reconciler.request(change, results::add);
    fixture.reconciler.request(change, results::add);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(List.of(new CommitResult.Committed()), results);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(List.of(new CommitResult.Committed(), new CommitResult.Committed()), results);
    assertEquals(List.of("commit", "planned", "commit", "planned"), fixture.events);
  }

  /** Otherwise it would be validated against documents that another change is about to replace. */
  @Test
  void takesOneStoreReadingChangePerPass() {
    fixture.becomeIdleLeader();
    List<CommitResult> results = new ArrayList<>();
    List<String> applied = new ArrayList<>();
    for (String name : List.of("first", "second")) {
      fixture.reconciler.request(
          StateChangeRequest.readingStore(state -> {
            applied.add(name);
            return new StateChangeRequest.Proposal.Accepted(state.withSpec(state.spec()));
          }),
          results::add);
    }
    fixture.reconciler.request(StateChangeRequest.Proposal.Accepted::new, results::add);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(List.of("first"), applied);
    assertEquals(List.of(new CommitResult.Committed(), new CommitResult.Committed()), results);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(List.of("first", "second"), applied);
    assertEquals(3, results.size());
  }

  @Test
  void rejectsFailingChangeAndCommitsOthers() {
    fixture.becomeIdleLeader();
    List<CommitResult> results = new ArrayList<>();
    fixture.reconciler.request(
        state -> {
          throw new IllegalStateException("broken");
        },
        results::add);
    fixture.reconciler.request(
        state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(state.spec())),
        results::add);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    CommitResult.Rejected rejected =
        assertInstanceOf(CommitResult.Rejected.class, results.getFirst());
    assertTrue(rejected.reason().contains("broken"), rejected.reason());
    assertEquals(new CommitResult.Committed(), results.getLast());
    assertEquals(List.of("failed", "commit", "planned"), fixture.events);
  }

  @Test
  void defersChangeThatExceedsCommitSize() {
    fixture.becomeIdleLeader();
    List<CommitResult> results = new ArrayList<>();
    DocumentContent large = DocumentContent.of("x".repeat(100_000));
    for (String name : List.of("one", "two")) {
      DocumentWrite write =
          new DocumentWrite.Put(new DocumentName(name), DocumentWrite.ABSENT, large);
      fixture.reconciler.request(
          state -> new StateChangeRequest.Proposal.Accepted(state, List.of(write)), results::add);
    }
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(List.of(new CommitResult.Committed()), results);
    clock.advance(ReconcileTiming.DEBOUNCE_MILLIS + 10);
    assertEquals(List.of(new CommitResult.Committed(), new CommitResult.Committed()), results);
  }

  @Test
  void rejectsPendingChangesWhenLeadershipEnds() {
    fixture.becomeIdleLeader();
    List<CommitResult> results = new ArrayList<>();
    fixture.reconciler.request(StateChangeRequest.Proposal.Accepted::new, results::add);
    fixture.reconciler.becomeFollower("pi2 is the leader");
    fixture.reconciler.request(StateChangeRequest.Proposal.Accepted::new, results::add);
    assertEquals(2, results.size());
    results.forEach(result -> assertInstanceOf(CommitResult.Rejected.class, result));
  }

  @Test
  void boundsPendingChanges() {
    fixture.becomeIdleLeader();
    List<CommitResult> results = new ArrayList<>();
    for (int i = 0; i < 65; i++) {
      fixture.reconciler.request(StateChangeRequest.Proposal.Accepted::new, results::add);
    }
    assertEquals(1, results.size());
    assertInstanceOf(CommitResult.Rejected.class, results.getFirst());
  }
}
