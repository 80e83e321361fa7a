package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;

/**
 * Kills members, partitions the network and drops messages during continuous writes. For a longer
 * run, use -Dchaos.seeds=20 -Dchaos.seconds=60; to repeat a seed, use -Dchaos.first.
 */
class ChaosTest {
  private static final List<MemberId> ALL =
      List.of(TestRaftGroup.member(1), TestRaftGroup.member(2), TestRaftGroup.member(3));
  private static final RaftSettings.DiskLimits TINY_LIMITS =
      new RaftSettings.DiskLimits(32 * 1024, 150, 1024 * 1024);

  @TempDir Path directory;
  private final Map<Long, MemberId> leaders = new ConcurrentHashMap<>();
  private final Collection<String> violations = new ConcurrentLinkedQueue<>();
  private int kills;
  private int cuts;

  static LongStream seeds() {
    long first = Long.getLong("chaos.first", 1);
    return LongStream.range(first, first + Integer.getInteger("chaos.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void losesNoAcknowledgedWrite(long seed) {
    Random random = new Random(seed);
    try (TestRaftGroup group = new TestRaftGroup(directory, seed, TINY_LIMITS)) {
      group.growTo(3);
      ALL.forEach(member -> watch(group, member));
      try (ContinuousWriter writer = new ContinuousWriter(group)) {
        long deadline =
            System.nanoTime() + TimeUnit.SECONDS.toNanos(Integer.getInteger("chaos.seconds", 5));
        while (System.nanoTime() < deadline) {
          injectFault(group, random);
        }
        healNetwork(group);
        check(group, writer, seed);
      }
    }
  }

  /** Checks that each term has at most one leader. */
  private void watch(TestRaftGroup group, MemberId member) {
    AtomixStore store = group.store(member).orElseThrow();
    store.onChange(() -> {
      if (store.role() instanceof RaftRole.Leader(long term)) {
        MemberId other = leaders.putIfAbsent(term, member);
        if (other != null && !other.equals(member)) {
          violations.add("term " + term + " had two leaders: " + other + " and " + member);
        }
      }
    });
  }

  private void injectFault(TestRaftGroup group, Random random) {
    MemberId one = ALL.get(random.nextInt(3));
    MemberId other = ALL.get(random.nextInt(3));
    switch (random.nextInt(7)) {
      case 0, 1 -> restart(group, List.of(one), random);
      case 2 -> restart(group, List.of(group.leaderId()), random);
      case 3 -> cut(group, random, () -> group.network().isolate(group.leaderId()));
      case 4 -> cut(group, random, () -> group.network().cut(one, other));
      case 5 -> degradeNetwork(group, random);
      default -> restart(group, random.nextInt(3) == 0 ? ALL : List.of(one), random);
    }
    pause(random, 600);
  }

  private void restart(TestRaftGroup group, List<MemberId> members, Random random) {
    kills += members.size();
    members.forEach(group::kill);
    pause(random, 800);
    for (MemberId member : members) {
      group.open(member);
      watch(group, member);
    }
  }

  private void cut(TestRaftGroup group, Random random, Runnable partition) {
    cuts++;
    partition.run();
    pause(random, 2500);
    group.network().heal();
  }

  private static void degradeNetwork(TestRaftGroup group, Random random) {
    group.network().setConditions(ChaosNetwork.Conditions.LOSSY);
    pause(random, 2500);
    group.network().setConditions(ChaosNetwork.Conditions.RELIABLE);
  }

  private static void pause(Random random, int maxMillis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(maxMillis)));
  }

  private static void healNetwork(TestRaftGroup group) {
    group.network().heal();
    group.network().setConditions(ChaosNetwork.Conditions.RELIABLE);
  }

  private void check(TestRaftGroup group, ContinuousWriter writer, long seed) {
    long previousCount = writer.acknowledged();
    eventually("writes succeed again", () -> writer.acknowledged() > previousCount + 10);
    writer.close();
    eventually(
        "a leader has applied all entries",
        () -> ContinuousWriter.isConfirmedLeader(group.leader()));
    List<String> lost = new ArrayList<>(writer.lost(group.leader()));
    System.out.printf(
        "chaos seed %d: %d writes acknowledged, %d unknown, %d kills, %d cuts, %d terms led, %d"
            + " lost, longest gap %d ms%n",
        seed,
        writer.acknowledged(),
        writer.unknown(),
        kills,
        cuts,
        leaders.size(),
        lost.size(),
        writer.longestGapMillis());
    assertEquals(List.of(), lost, "seed " + seed);
    assertEquals(List.of(), List.copyOf(violations), "seed " + seed);
    assertEquals(List.of(), List.copyOf(group.fatalErrors()), "seed " + seed);
    eventually("all members have the same state", group::isConsistent);
  }
}
