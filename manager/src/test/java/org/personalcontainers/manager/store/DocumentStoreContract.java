package org.personalcontainers.manager.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;

/** The contract of every document store implementation. */
public interface DocumentStoreContract {
  MemberId ONE = member("pi1");
  MemberId TWO = member("pi2");
  MemberId THREE = member("pi3");
  DocumentName CLUSTER = new DocumentName("cluster");
  DocumentName KEY = new DocumentName("key/1");
  DocumentContent OLD = DocumentContent.of("{\"epoch\": 1}");
  DocumentContent NEW = DocumentContent.of("{\"epoch\": 2}");

  static MemberId member(String node) {
    return new MemberId(new NodeName(node), "0123456789abcdef");
  }

  /** The group under test. The first member bootstraps it. */
  interface Group {
    DocumentStore bootstrap(MemberId first);

    /** Starts another member that tries to join. */
    DocumentStore open(MemberId other);

    MemberAddress address(MemberId member);

    /**
     * Makes the current leader lose its leadership. A new leader is elected immediately or soon.
     */
    void forceLeaderChange();

    void close();
  }

  Group group();

  @AfterEach
  default void closeGroup() {
    group().close();
  }

  @Test
  default void storesAndDeletesDocuments() {
    DocumentStore store = bootstrap();
    long index = committed(store, put(CLUSTER, 0, OLD));
    assertEquals(Optional.of(new StoredDocument(CLUSTER, index, OLD)), store.get(CLUSTER));
    long next = committed(store, put(CLUSTER, index, NEW), put(KEY, 0, OLD));
    assertTrue(next > index);
    assertEquals(Optional.of(new StoredDocument(CLUSTER, next, NEW)), store.get(CLUSTER));
    assertEquals(Set.of(CLUSTER, KEY), store.all().keySet());
    committed(store, new DocumentWrite.Delete(KEY, next));
    assertEquals(Set.of(CLUSTER), store.all().keySet());
  }

  @Test
  default void commitsAtomically() {
    DocumentStore store = bootstrap();
    long index = committed(store, put(CLUSTER, 0, OLD));
    assertEquals(
        new StoreResult.Conflict(List.of(CLUSTER)),
        commit(store, put(KEY, 0, NEW), put(CLUSTER, 0, NEW)));
    assertEquals(
        new StoreResult.Conflict(List.of(KEY)),
        commit(store, put(CLUSTER, index, NEW), new DocumentWrite.Delete(KEY, index)));
    assertEquals(Set.of(new StoredDocument(CLUSTER, index, OLD)), Set.copyOf(store.all().values()));
  }

  @Test
  default void rejectsRepeatedWrite() {
    DocumentStore store = bootstrap();
    committed(store, put(CLUSTER, 0, OLD));
    assertEquals(new StoreResult.Conflict(List.of(CLUSTER)), commit(store, put(CLUSTER, 0, OLD)));
  }

  @Test
  default void rejectsWrongTerm() {
    DocumentStore store = bootstrap();
    long term = leaderTerm(store);
    for (long other : List.of(term - 1, term + 1)) {
      assertInstanceOf(
          StoreResult.NotLeader.class, store.commit(other, List.of(put(CLUSTER, 0, OLD))));
      assertInstanceOf(StoreResult.NotLeader.class, store.confirmLeadership(other));
    }
    assertEquals(Set.of(), store.all().keySet());
  }

  @Test
  default void rejectsOversizedCommit() {
    DocumentStore store = bootstrap();
    DocumentContent largest = DocumentContent.of(new byte[DocumentSet.MAX_DOCUMENT_BYTES]);
    DocumentContent tooLarge = DocumentContent.of(new byte[DocumentSet.MAX_DOCUMENT_BYTES + 1]);
    assertInstanceOf(StoreResult.TooLarge.class, commit(store, put(CLUSTER, 0, tooLarge)));
    assertInstanceOf(
        StoreResult.TooLarge.class, commit(store, put(CLUSTER, 0, largest), put(KEY, 0, largest)));
    committed(store, put(CLUSTER, 0, largest), put(KEY, 0, OLD));
  }

  @Test
  default void rejectsEmptyCommitAndDuplicateName() {
    DocumentStore store = bootstrap();
    assertThrows(IllegalArgumentException.class, () -> commit(store));
    assertThrows(
        IllegalArgumentException.class,
        () -> commit(store, put(CLUSTER, 0, OLD), put(CLUSTER, 0, NEW)));
  }

  @Test
  default void confirmsLeadership() {
    DocumentStore store = bootstrap();
    long written = committed(store, put(CLUSTER, 0, OLD));
    StoreResult.Committed round =
        assertInstanceOf(StoreResult.Committed.class, store.confirmLeadership(leaderTerm(store)));
    assertTrue(round.index() > written);
    assertEquals(written, store.get(CLUSTER).orElseThrow().revision());
  }

  @Test
  default void notifiesListenerOnCommit() {
    DocumentStore store = bootstrap();
    AtomicInteger notifications = new AtomicInteger();
    store.onChange(notifications::incrementAndGet);
    committed(store, put(CLUSTER, 0, OLD));
    eventually("a commit notifies the listener", () -> notifications.get() > 0);
  }

  @Test
  default void followerReplicatesAndRejectsWrites() {
    DocumentStore leader = bootstrap();
    DocumentStore follower = join(leader, TWO);
    long index = committed(leader, put(CLUSTER, 0, OLD));
    eventually(
        "the follower has applied it",
        () -> follower.get(CLUSTER).equals(Optional.of(new StoredDocument(CLUSTER, index, OLD))));
    eventually(
        "the follower knows the leader",
        () -> follower.role().equals(new RaftRole.Follower(ONE, leaderTerm(leader))));
    assertEquals(
        new StoreResult.NotLeader(Optional.of(ONE)),
        follower.commit(leaderTerm(leader), List.of(put(KEY, 0, OLD))));
    assertEquals(new StoreResult.NotLeader(Optional.of(ONE)), follower.remove(ONE));
  }

  @Test
  default void addsAndRemovesMembers() {
    DocumentStore leader = bootstrap();
    assertEquals(Set.of(ONE), leader.members().keySet());
    DocumentStore follower = join(leader, TWO);
    join(leader, THREE);
    eventually(
        "the follower knows all members",
        () -> follower.members().keySet().equals(Set.of(ONE, TWO, THREE)));
    assertEquals(group().address(THREE), follower.members().get(THREE));
    assertInstanceOf(StoreResult.Committed.class, leader.remove(THREE));
    assertInstanceOf(StoreResult.Committed.class, leader.remove(THREE));
    assertEquals(Set.of(ONE, TWO), leader.members().keySet());
    eventually(
        "the follower sees the removal",
        () -> follower.members().keySet().equals(Set.of(ONE, TWO)));
  }

  /** In a group of two, both must vote, so only one can be a candidate. */
  @Test
  default void leaderStepsDownBeforeRemoval() {
    DocumentStore leader = bootstrap();
    DocumentStore other = join(leader, TWO);
    long index = committed(leader, put(CLUSTER, 0, OLD));
    eventually(
        "it is no longer the leader", () -> leader.remove(ONE) instanceof StoreResult.NotLeader);
    eventually("the other member is the leader", () -> isLeader(other));
    assertEquals(Set.of(ONE, TWO), other.members().keySet());
    eventually("it is removed", () -> other.remove(ONE) instanceof StoreResult.Committed);
    assertEquals(Set.of(TWO), other.members().keySet());
    committed(other, put(CLUSTER, index, NEW));
  }

  @Test
  default void reportsFollowerProgress() {
    DocumentStore leader = bootstrap();
    assertEquals(Set.of(), leader.followers().keySet());
    DocumentStore follower = join(leader, TWO);
    committed(leader, put(CLUSTER, 0, OLD));
    eventually(
        "the follower has no lag and responds",
        () ->
            Optional.ofNullable(leader.followers().get(TWO))
                .filter(two -> two.lag() == 0 && two.sinceLastResponse().toSeconds() < 1)
                .isPresent());
    assertEquals(Set.of(TWO), leader.followers().keySet());
    assertEquals(Set.of(), follower.followers().keySet(), "a follower has no progress data");
  }

  @Test
  default void doesNotAddMemberThatHasNotJoined() {
    DocumentStore leader = bootstrap();
    assertInstanceOf(StoreResult.Unknown.class, leader.add(TWO, group().address(TWO)));
    assertEquals(Set.of(ONE), leader.members().keySet());
    committed(leader, put(CLUSTER, 0, OLD));
  }

  @Test
  default void rejectsFormerLeaderAndKeepsData() {
    DocumentStore one = bootstrap();
    List<DocumentStore> all = List.of(one, join(one, TWO), join(one, THREE));
    long oldTerm = leaderTerm(one);
    committed(one, put(CLUSTER, 0, OLD));
    group().forceLeaderChange();
    DocumentStore next = awaitNextLeader(all, oldTerm);
    assertInstanceOf(StoreResult.NotLeader.class, one.commit(oldTerm, List.of(put(KEY, 0, OLD))));
    assertEquals(
        Optional.of(OLD), next.get(CLUSTER).map(StoredDocument::content), "nothing was lost");
    committed(next, put(KEY, 0, NEW));
  }

  private static DocumentStore awaitNextLeader(List<DocumentStore> all, long oldTerm) {
    eventually(
        "a leader is elected in a later term",
        () -> all.stream().anyMatch(store -> isLeader(store) && store.role().term() > oldTerm));
    DocumentStore next =
        all.stream().filter(DocumentStoreContract::isLeader).findFirst().orElseThrow();
    assertInstanceOf(StoreResult.Committed.class, next.confirmLeadership(next.role().term()));
    return next;
  }

  static void awaitStepDown(DocumentStore store) {
    eventually("it is no longer the leader", () -> !isLeader(store));
  }

  private static boolean isLeader(DocumentStore store) {
    return store.role() instanceof RaftRole.Leader;
  }

  private DocumentStore bootstrap() {
    DocumentStore store = group().bootstrap(ONE);
    eventually("the first member is the leader", () -> isLeader(store));
    return store;
  }

  private DocumentStore join(DocumentStore leader, MemberId member) {
    DocumentStore store = group().open(member);
    eventually(
        member + " joins",
        () -> leader.add(member, group().address(member)) instanceof StoreResult.Committed);
    return store;
  }

  private static long leaderTerm(DocumentStore store) {
    return assertInstanceOf(RaftRole.Leader.class, store.role()).term();
  }

  private static StoreResult commit(DocumentStore store, DocumentWrite... writes) {
    return store.commit(leaderTerm(store), List.of(writes));
  }

  private static long committed(DocumentStore store, DocumentWrite... writes) {
    return assertInstanceOf(StoreResult.Committed.class, commit(store, writes)).index();
  }

  private static DocumentWrite put(DocumentName name, long expected, DocumentContent content) {
    return new DocumentWrite.Put(name, expected, content);
  }
}
