package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.manager.store.Eventually.eventually;

import io.atomix.raft.impl.RaftContext;
import io.atomix.raft.partition.impl.RaftNamespaces;
import io.atomix.raft.protocol.AppendRequest;
import io.atomix.raft.storage.log.entry.ConfigurationEntry;
import io.atomix.utils.serializer.Serializer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;

/**
 * Both followers append a write, but the connections break before they respond. Their next
 * heartbeat responses acknowledge it, yet Atomix does not commit it.
 */
class LastWriteTest {
  private static final Serializer SERIALIZER = Serializer.using(RaftNamespaces.RAFT_PROTOCOL);
  private static final DocumentName CLUSTER = new DocumentName("cluster");
  private static final int HEARTBEATS = 10;

  /** A timeout so long that only a bug reaches it. */
  private static final RaftSettings.Timing LONG_TIMEOUTS =
      timing(TestRaftGroup.STABLE_LEADER.nudgeInterval(), Duration.ofSeconds(30));

  @TempDir private Path directory;
  private final AtomicInteger heartbeats = new AtomicInteger();

  private static RaftSettings.Timing timing(Duration nudge, Duration timeout) {
    return new RaftSettings.Timing(
        TestRaftGroup.STABLE_LEADER.electionTimeout(),
        TestRaftGroup.STABLE_LEADER.heartbeatInterval(),
        nudge,
        timeout);
  }

  /** Submits a final write whose responses are lost. Later writes are not affected. */
  private CompletableFuture<StoreResult> writeLast(TestRaftGroup group, ExecutorService threads) {
    AtomixStore leader = group.leader();
    long term = leader.role().term();
    assertInstanceOf(StoreResult.Committed.class, leader.confirmLeadership(term));
    long last = awaitAcknowledgedLog(leader) + 1;
    group.network().disconnectAfter(request -> isLost(request, last));
    DocumentWrite write = new DocumentWrite.Put(CLUSTER, 0, DocumentContent.of("last"));
    return CompletableFuture.supplyAsync(() -> leader.commit(term, List.of(write)), threads);
  }

  /**
   * Returns the last log index once both followers have acknowledged it. A commit needs only one of
   * them, and a late response of the other to an earlier entry would commit the final write.
   */
  private static long awaitAcknowledgedLog(AtomixStore leader) {
    RaftContext raft = leader.node().raft();
    long index = raft.getLogWriter().getLastIndex();
    eventually(
        "both followers acknowledge the log",
        () ->
            raft.getCluster().getRemoteMemberStates().stream()
                .allMatch(follower -> follower.getMatchIndex() >= index));
    return index;
  }

  private boolean isLost(ChaosNetwork.Message request, long last) {
    if (!request.subject().equals(RaftRequestType.APPEND.subjectIn("g1"))) {
      return false;
    }
    AppendRequest append = SERIALIZER.decode(request.bytes());
    if (append.entries().isEmpty() && append.prevLogIndex() == last) {
      heartbeats.incrementAndGet();
    }
    return !append.entries().isEmpty() && append.prevLogIndex() + append.entries().size() == last;
  }

  @Test
  void commitsLastWriteWithoutFurtherWrites() throws ExecutionException, InterruptedException {
    try (TestRaftGroup group =
            new TestRaftGroup(directory, 1, TestRaftGroup.SMALL_LIMITS, LONG_TIMEOUTS);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      group.growTo(3);
      assertInstanceOf(StoreResult.Committed.class, writeLast(group, threads).get());
      assertEquals(DocumentContent.of("last"), group.leader().get(CLUSTER).orElseThrow().content());
      eventually("all members have the write", group::isConsistent);
    }
  }

  private static boolean changesMembers(ChaosNetwork.Message request) {
    if (!request.subject().equals(RaftRequestType.APPEND.subjectIn("g1"))) {
      return false;
    }
    AppendRequest append = SERIALIZER.decode(request.bytes());
    return !append.entries().isEmpty() && append.entries().getLast() instanceof ConfigurationEntry;
  }

  @Test
  void removesMemberWithoutFurtherWrites() {
    try (TestRaftGroup group =
        new TestRaftGroup(directory, 1, TestRaftGroup.SMALL_LIMITS, LONG_TIMEOUTS)) {
      AtomixStore leader = group.growTo(3);
      group.network().disconnectAfter(LastWriteTest::changesMembers);
      assertInstanceOf(StoreResult.Committed.class, leader.remove(TestRaftGroup.member(3)));
    }
  }

  @Test
  void addsMemberWithoutFurtherWrites() {
    try (TestRaftGroup group =
        new TestRaftGroup(directory, 1, TestRaftGroup.SMALL_LIMITS, LONG_TIMEOUTS)) {
      AtomixStore leader = group.growTo(2);
      group.network().disconnectAfter(LastWriteTest::changesMembers);
      MemberId three = TestRaftGroup.member(3);
      group.join(three);
      assertInstanceOf(
          StoreResult.Committed.class, leader.add(three, TestRaftGroup.address(three)));
    }
  }

  @Test
  void stallsUntilNextWriteWithoutNudge() throws ExecutionException, InterruptedException {
    RaftSettings.Timing slowNudge = timing(Duration.ofSeconds(20), Duration.ofSeconds(20));
    try (TestRaftGroup group =
            new TestRaftGroup(directory, 1, TestRaftGroup.SMALL_LIMITS, slowNudge);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      group.growTo(3);
      CompletableFuture<StoreResult> result = writeLast(group, threads);
      eventually("heartbeat responses acknowledge the write", () -> heartbeats.get() > HEARTBEATS);
      assertFalse(result.isDone());
      AtomixStore leader = group.leader();
      assertInstanceOf(StoreResult.Committed.class, leader.confirmLeadership(leader.role().term()));
      assertInstanceOf(StoreResult.Committed.class, result.get());
    }
  }
}
