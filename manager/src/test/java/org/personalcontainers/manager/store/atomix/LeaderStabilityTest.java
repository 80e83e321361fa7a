package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;

/** Tests when the leader changes with the default timeouts. */
@Execution(ExecutionMode.CONCURRENT)
class LeaderStabilityTest {
  private static final MemberId ONE = TestRaftGroup.member(1);
  private static final MemberId THREE = TestRaftGroup.member(3);

  @TempDir Path directory;

  private TestRaftGroup startGroup() {
    TestRaftGroup group =
        new TestRaftGroup(directory, 1, TestRaftGroup.SMALL_LIMITS, RaftSettings.Timing.DEFAULT);
    group.growTo(3);
    eventually(
        "all members use the normal timeout",
        () ->
            group.stores().stream()
                .allMatch(store -> store.node().raft().getElectionTimeout().toSeconds() > 1));
    return group;
  }

  @Test
  void keepsStalledLeaderAndReplacesDeadLeader() {
    try (TestRaftGroup group = startGroup()) {
      AtomixStore leader = group.store(ONE).orElseThrow();
      long term = leader.role().term();
      assertTrue(leader.confirmLeadership(term) instanceof StoreResult.Committed);
      CompletableFuture<Boolean> stall = new CompletableFuture<>();
      leader
          .node()
          .execute(() -> stall.completeOnTimeout(true, 2_500, TimeUnit.MILLISECONDS).join());
      assertTrue(leader.confirmLeadership(term) instanceof StoreResult.Committed);
      assertEquals(new RaftRole.Leader(term), leader.role());

      long start = System.nanoTime();
      group.kill(ONE);
      eventually(
          "an election starts",
          () -> group.stores().stream().anyMatch(store -> store.role().term() > term));
      assertTrue(Duration.ofNanos(System.nanoTime() - start).toSeconds() < 10);
      eventually(
          "it has a winner", () -> group.stores().stream().anyMatch(TestRaftGroup::isLeader));
    }
  }

  @Test
  void keepsLeaderThatOnlyOneFollowerHasLost() {
    try (TestRaftGroup group = startGroup()) {
      AtomixStore leader = group.store(ONE).orElseThrow();
      AtomixStore three = group.store(THREE).orElseThrow();
      long term = leader.role().term();
      leader.confirmLeadership(term);
      eventually(
          "the follower could win an election",
          () -> three.node().lastIndex() == leader.node().lastIndex());
      AtomicInteger polls = new AtomicInteger();
      group.network().cut(ONE, THREE);
      group.network().cut(THREE, ONE);
      three.onChange(polls::incrementAndGet);
      // Polling every 4 to 8 s would make this test slow.
      three.node().execute(() -> three.node().raft().setElectionTimeout(Duration.ofMillis(300)));
      eventually("the follower polls repeatedly", () -> polls.get() > 3);
      assertEquals(term, three.role().term());
      assertEquals(new RaftRole.Leader(term), leader.role());
    }
  }
}
