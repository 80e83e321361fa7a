package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.world.WorldFixture.DOCKER;
import static org.personalcontainers.lab.sim.world.WorldFixture.at;
import static org.personalcontainers.lab.sim.world.WorldFixture.known;
import static org.personalcontainers.lab.sim.world.WorldFixture.options;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.volume.MountStatus;

/** Tests how bricks behave when machines, disks and processes fail and return. */
class BrickFailureTest {
  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  private static Brick.State brick(WorldFixture cluster, int from, int number) {
    return cluster.volume(from).bricks().get(number - 1).state();
  }

  @Test
  void loneNodeStartsNoBrickAfterPowerCut() {
    WorldFixture cluster = WorldFixture.converged();
    for (int number = 1; number <= 3; number++) {
      cluster.machine(number).powerOff();
    }
    cluster.machine(2).boot();
    cluster.world.advance(seconds(60));
    assertEquals(Brick.State.OFFLINE, brick(cluster, 2, 2));
    assertEquals(Brick.State.UNKNOWN, brick(cluster, 2, 1));
    assertTrue(known(cluster.observe(2).mounts()).isEmpty());
    cluster.machine(1).boot();
    cluster.world.advance(seconds(20));
    assertEquals(Brick.State.ONLINE, brick(cluster, 2, 2));
    assertEquals(
        MountStatus.Health.RESPONSIVE,
        at(known(cluster.observe(1).mounts()), WorldFixture.MOUNT_POINT).health());
  }

  @Test
  void healsBrickAfterOutage() {
    WorldFixture cluster = WorldFixture.converged();
    cluster.machine(3).powerOff();
    cluster.world.advance(seconds(30));
    assertNotEquals(0, known(cluster.volume(1).pendingHeals()));
    cluster.machine(3).boot();
    cluster.world.advance(seconds(10));
    assertEquals(Brick.State.ONLINE, brick(cluster, 1, 3));
    assertNotEquals(0, known(cluster.volume(1).pendingHeals()));
    cluster.eventually(seconds(90), () -> cluster.volume(1).pendingHeals().equals(Fact.known(0)));
  }

  @Test
  void brickStaysOfflineWhenDiskMountsLate() {
    WorldFixture cluster = WorldFixture.converged();
    cluster.machine(3).powerOff();
    cluster.machine(3).detachBrickDisk();
    cluster.machine(3).boot();
    cluster.world.advance(seconds(30));
    assertTrue(known(cluster.observe(3).bricks()).isEmpty());
    assertEquals(Brick.State.OFFLINE, brick(cluster, 1, 3));
    cluster.machine(3).attachBrickDisk();
    cluster.world.advance(seconds(30));
    assertEquals(1, at(known(cluster.observe(3).bricks()), DOCKER).bricks().size());
    assertEquals(Brick.State.OFFLINE, brick(cluster, 1, 3));
    cluster.assertDone(new VolumeStep.StartVolume(pi(1), DOCKER, cluster.volume(1).id()));
    assertEquals(Brick.State.ONLINE, brick(cluster, 1, 3));
  }

  @Test
  void brickIsOnlineAfterGlusterdCrash() {
    WorldFixture cluster = WorldFixture.converged();
    cluster.machine(3).crashGlusterd();
    cluster.world.advance(seconds(1));
    assertInstanceOf(Fact.Unknown.class, cluster.observe(3).volumes());
    cluster.world.advance(seconds(10));
    assertEquals(Brick.State.ONLINE, brick(cluster, 3, 3));
    assertEquals(Fact.known(0), cluster.volume(1).pendingHeals());
  }

  @Test
  void crashedBrickStaysOfflineWhenPeersReboot() {
    WorldFixture cluster = WorldFixture.converged();
    cluster.machine(3).crashBricks();
    cluster.machine(2).powerOff();
    cluster.world.advance(seconds(30));
    cluster.machine(2).boot();
    cluster.world.advance(seconds(30));
    assertEquals(Brick.State.OFFLINE, brick(cluster, 1, 3));
    cluster.assertDone(new VolumeStep.StartVolume(pi(1), DOCKER, cluster.volume(1).id()));
    assertEquals(Brick.State.ONLINE, brick(cluster, 1, 3));
  }

  @Test
  void localStartLeavesOtherBricksOffline() {
    WorldFixture cluster = WorldFixture.converged();
    cluster.machine(2).crashBricks();
    cluster.machine(3).crashBricks();
    StorageStep start = new GlusterdStep.StartBrick(pi(2), DOCKER, cluster.volume(1).id());
    cluster.assertDone(start);
    assertEquals(Brick.State.ONLINE, brick(cluster, 1, 2));
    assertEquals(Brick.State.OFFLINE, brick(cluster, 1, 3));
    long before = cluster.world.changes();
    assertEquals(new StepResult.Done(), cluster.execute(start));
    assertEquals(before, cluster.world.changes());
  }

  @Test
  void volumeStartRestartsSelfHealDaemon() {
    WorldFixture cluster = WorldFixture.converged();
    cluster.machine(3).manually().killSelfHealDaemon();
    cluster.world.advance(seconds(30));
    assertEquals(Optional.of(Set.of(cluster.peer(3))), cluster.volume(1).selfHealOffline());
    cluster.assertDone(new VolumeStep.StartVolume(pi(1), DOCKER, cluster.volume(1).id()));
    assertEquals(Optional.of(Set.of()), cluster.volume(1).selfHealOffline());
  }

  @Test
  void restoredDiskAdoptsNewerDefinition() {
    WorldFixture cluster = WorldFixture.converged();
    DiskSnapshot old = cluster.machine(3).snapshot();
    cluster.assertDone(
        new VolumeStep.SetVolumeOptions(pi(1), DOCKER, cluster.volume(1).id(), options("new")));
    cluster.machine(3).restore(old);
    cluster.machine(3).boot();
    cluster.world.advance(seconds(30));
    assertEquals("new", cluster.volume(3).options().get("some.option"));
    cluster.eventually(seconds(90), () -> cluster.volume(1).pendingHeals().equals(Fact.known(0)));
  }

  @Test
  void losesDataWhenAllBricksAreWiped() {
    WorldFixture cluster = WorldFixture.converged();
    cluster.machine(1).wipe();
    cluster.world.advance(seconds(30));
    assertTrue(cluster.world.volumesWithDataLoss().isEmpty());
    cluster.machine(2).wipe();
    cluster.machine(3).wipe();
    assertEquals(1, cluster.world.volumesWithDataLoss().size());
  }
}
