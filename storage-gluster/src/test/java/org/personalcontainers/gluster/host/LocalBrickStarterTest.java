package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.heal.HealFixProbe;
import org.personalcontainers.gluster.host.GlusterCliAdapter.LocalBrickStarter;

/** Tests starting the local brick while another node's brick must stay offline. */
class LocalBrickStarterTest extends HealthyPoolFixture {
  private static final String ALL_ONLINE = GlusterSamples.text("volume-status.xml");

  /** The volume's first brick is the local one. */
  private static final String LOCAL_BRICK_OFFLINE =
      ALL_ONLINE.replaceFirst("<status>1<", "<status>0<");

  private long now;

  @Test
  void restartsOnlyLocalDaemon() {
    healthy().respond("systemctl", "");
    assertEquals(new DaemonResult.Done(), gluster.startLocalBrick(DOCKERDIR));
    assertEquals("systemctl restart glusterd", runner.executedMatching("systemctl").getLast());
    assertEquals(List.of(), runner.executedMatching("volume start"));
  }

  @Test
  void ignoresOnlineBricksOfOtherNodes() {
    healthy().respond("volume status", LOCAL_BRICK_OFFLINE);
    assertInstanceOf(DaemonResult.Indeterminate.class, starterWithoutWait().awaitOnline(DOCKERDIR));
    runner.respond("volume status", ALL_ONLINE);
    assertEquals(new DaemonResult.Done(), starterWithoutWait().awaitOnline(DOCKERDIR));
  }

  /** With a broken disk, constant restarts would disturb all other Gluster work on the node. */
  @Test
  void backsOffUntilStartSucceeds() {
    healthy().respond("systemctl", "").respond("volume status", LOCAL_BRICK_OFFLINE);
    LocalBrickStarter starter = starterWithoutWait();
    List.of(1, 2, 4, 8, 10, 10).forEach(minutes -> assertFailsAndBacksOff(starter, minutes));
    runner.respond("volume status", ALL_ONLINE);
    assertEquals(new DaemonResult.Done(), starter.awaitOnline(DOCKERDIR));
    runner.respond("volume status", LOCAL_BRICK_OFFLINE);
    assertFailsAndBacksOff(starter, 1);
  }

  @Test
  void waitsUntilPoolHasSettled() {
    healthy().respond("systemctl", "").respondWithSample("pool list", "pool-list-third-off.xml");
    LocalBrickStarter starter = starterWithoutWait();
    assertEquals(new DaemonResult.Done(), starter.start(DOCKERDIR));
    runner.respondWithSample("pool list", "pool-list.xml");
    assertInstanceOf(DaemonResult.Busy.class, starter.start(DOCKERDIR));
    now += Duration.ofSeconds(3).toNanos();
    assertEquals(new DaemonResult.Done(), starter.start(DOCKERDIR));
  }

  private void assertFailsAndBacksOff(LocalBrickStarter starter, int minutes) {
    assertEquals(new DaemonResult.Done(), starter.start(DOCKERDIR));
    assertInstanceOf(DaemonResult.Indeterminate.class, starter.awaitOnline(DOCKERDIR));
    now += Duration.ofMinutes(minutes).toNanos() - 1;
    assertInstanceOf(DaemonResult.Busy.class, starter.start(DOCKERDIR));
    now++;
  }

  private LocalBrickStarter starterWithoutWait() {
    VolumeInspector inspector =
        new VolumeInspector(
            new GlusterCli(runner),
            new GlusterLock(Duration.ofSeconds(1)),
            Duration.ZERO,
            () -> false,
            new HandshakeTracker(Duration.ofMinutes(1), () -> now),
            new HealFixProbe(runner, System::nanoTime),
            LONG_TIMEOUT);
    return new LocalBrickStarter(
        inspector, new GlusterdRestarter(inspector, runner), Duration.ZERO, () -> now);
  }
}
