package org.personalcontainers.manager.control.reconciler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when the reconciler stops and how it restarts. */
final class RestartDelayTest {
  private final ReconcilerFixture fixture = new ReconcilerFixture();
  private final ManualReconcilerClock clock = fixture.clock;

  @Test
  void followerDoesNothing() {
    fixture.becomeIdleLeader();
    fixture.reconciler.becomeFollower("pi2 is the leader");
    fixture.events.clear();
    fixture.reconciler.wake();
    clock.advance(100_000);
    assertEquals(List.of(), fixture.events);
    assertEquals(Optional.empty(), fixture.reconciler.lastPass());
  }

  @Test
  void restartsAfterFailure() {
    fixture.becomeIdleLeader();
    fixture.reconciler.restartAfterFailure("a task failed");
    assertEquals("stopped: a task failed", fixture.events.getLast());
    clock.advance(2 * ReconcileTiming.LEASE_MILLIS + 100);
    assertEquals(
        List.of("stopped: a task failed", "started 7", "round", "planned"), fixture.events);
  }

  @Test
  void startsOnWakeAfterBootstrap() {
    Optional<ClusterState> bootstrapped = fixture.state;
    fixture.state = Optional.empty();
    fixture.reconciler.becomeLeader(7);
    clock.advance(20);
    fixture.state = bootstrapped;
    fixture.reconciler.wake();
    clock.advance(20);
    assertEquals(1, fixture.passCount());
  }

  @Test
  void wakeDoesNotShortenOtherDelays() {
    fixture.becomeIdleLeader();
    fixture.reconciler.restartAfterFailure("a task failed");
    fixture.reconciler.wake();
    clock.advance(ReconcileTiming.LEASE_MILLIS - 50);
    assertEquals(0, fixture.passCount());
  }

  @Test
  void plansNothingBeforeBootstrap() {
    fixture.state = Optional.empty();
    fixture.reconciler.becomeLeader(7);
    clock.advance(ReconcileTiming.LEASE_MILLIS);
    assertEquals(
        List.of("started 7", "round", "stopped: this manager has no stored cluster state"),
        fixture.events);
    assertEquals(List.of(), fixture.observeCalls);
  }

  /** Each quorum round writes to the manager's disk. */
  @Test
  void runsFewQuorumRoundsBeforeBootstrap() {
    fixture.state = Optional.empty();
    fixture.reconciler.becomeLeader(7);
    clock.advance(10 * ReconcileTiming.DEFAULT.idleInterval());
    assertEquals(10, fixture.events.stream().filter("round"::equals).count());
  }

  @Test
  void startsAfterBootstrapWithoutWake() {
    Optional<ClusterState> bootstrapped = fixture.state;
    fixture.state = Optional.empty();
    fixture.reconciler.becomeLeader(7);
    clock.advance(20);
    fixture.state = bootstrapped;
    clock.advance(ReconcileTiming.DEFAULT.idleInterval());
    assertEquals(1, fixture.passCount());
  }
}
