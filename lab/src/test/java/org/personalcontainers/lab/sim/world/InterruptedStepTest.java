package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.personalcontainers.lab.sim.world.WorldFixture.DOCKER;
import static org.personalcontainers.lab.sim.world.WorldFixture.address;
import static org.personalcontainers.lab.sim.world.WorldFixture.location;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Cuts the power before and after every effect of every step. After the reboot, planning the step
 * again must reach the same result.
 */
class InterruptedStepTest {
  /** The steps in order. Each is built from the current state, as the planner would. */
  private static final List<Function<WorldFixture, NodeStep>> STEPS =
      List.of(
          cluster -> new HostStep.WriteHosts(pi(1), hosts(cluster)),
          cluster -> new HostStep.WriteHosts(pi(2), hosts(cluster)),
          cluster -> new DaemonStep.InitSwarm(pi(1), address(1), DaemonStep.InitSwarm.DEFAULT_POOL),
          cluster -> cluster.join(2, SwarmRole.MANAGER),
          cluster -> cluster.join(3, SwarmRole.MANAGER),
          cluster ->
              new MemberStep.LabelNode(
                  pi(1), cluster.member(1, 2).id(), pi(2), cluster.member(1, 2).labels(), labels()),
          cluster -> new HostStep.WriteHosts(pi(3), hosts(cluster)),
          cluster -> new PoolStep.ProbePeer(pi(1), pi(2), cluster.peer(2)),
          cluster -> new PoolStep.ProbePeer(pi(1), pi(3), cluster.peer(3)),
          cluster -> new StorageStep.CreateBrick(pi(1), DOCKER, location(1, 1)),
          cluster -> new StorageStep.CreateBrick(pi(2), DOCKER, location(2, 1)),
          cluster -> new StorageStep.CreateBrick(pi(3), DOCKER, location(3, 1)));

  private static SortedMap<NodeName, IpAddress> hosts(WorldFixture cluster) {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    cluster.world.machines().values().forEach(m -> hosts.put(m.name(), m.address()));
    return hosts;
  }

  private static SortedMap<LabelName, String> labels() {
    TreeMap<LabelName, String> labels = new TreeMap<>();
    labels.put(new LabelName("media"), "true");
    return labels;
  }

  /** Throws at the n-th effect notification, or never. */
  private static final class PowerCutTrigger implements EffectListener {
    private final List<String> effects = new ArrayList<>();
    private final int cutAt;

    PowerCutTrigger(int cutAt) {
      this.cutAt = cutAt;
    }

    @Override
    public void onEffect(NodeName machine, Phase phase, String effect) {
      effects.add(phase + " " + effect);
      if (effects.size() == cutAt) {
        throw new PowerCutException(machine + " " + phase + " " + effect);
      }
    }
  }

  private static final class PowerCutException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PowerCutException(String where) {
      super(where);
    }
  }

  @Test
  void everyStepCompletesAfterPowerCut() {
    PowerCutTrigger baseline = new PowerCutTrigger(0);
    build(new WorldFixture(3, baseline));
    assertTrue(baseline.effects.size() > 40, baseline.effects.toString());
    for (int cutAt = 1; cutAt <= baseline.effects.size(); cutAt++) {
      WorldFixture cluster = new WorldFixture(3, new PowerCutTrigger(cutAt));
      build(cluster);
      String where = baseline.effects.get(cutAt - 1);
      assertEquals(2, WorldFixture.known(cluster.observe(2).pool()).peers().size(), where);
      assertEquals(labels(), cluster.member(3, 2).labels(), where);
      assertEquals(SwarmRole.MANAGER, cluster.member(1, 3).role(), where);
    }
  }

  private static void build(WorldFixture cluster) {
    STEPS.forEach(step -> retryUntilDone(cluster, step));
    cluster.world.advance(Duration.ofSeconds(30));
  }

  /** Retries with a newly built step until it is done or the node is already in the swarm. */
  private static void retryUntilDone(
      WorldFixture cluster, Function<WorldFixture, NodeStep> stepFactory) {
    StepResult last = new StepResult.Retry("not tried");
    for (int attempt = 0; attempt < 5; attempt++) {
      last = attempt(cluster, stepFactory.apply(cluster));
      cluster.world.advance(Duration.ofSeconds(30));
      if (last instanceof StepResult.Done || isMember(last)) {
        return;
      }
      if (hasPendingJoin(last)) {
        cluster.execute(new DaemonStep.AbandonJoin(stepFactory.apply(cluster).node()));
      }
    }
    fail("never done: " + last);
  }

  private static boolean isMember(StepResult result) {
    return result instanceof StepResult.Stale(String reason)
        && reason.startsWith("the node is already in a swarm");
  }

  private static boolean hasPendingJoin(StepResult result) {
    return result instanceof StepResult.Retry(String problem)
        && problem.startsWith(
            "an earlier swarm init or join did not finish and must be canceled first");
  }

  private static StepResult attempt(WorldFixture cluster, NodeStep step) {
    try {
      return cluster.execute(step);
    } catch (PowerCutException cut) {
      cluster.world.machine(step.node()).powerOff();
      cluster.world.advance(Duration.ofSeconds(5));
      cluster.world.machine(step.node()).boot();
      cluster.world.advance(Duration.ofSeconds(5));
      cluster.world.machines().keySet().forEach(node -> restartGlusterd(cluster, node));
      return new StepResult.Retry("the power failed: " + cut.getMessage());
    }
  }

  /** A daemon with an interrupted handshake must be restarted. */
  private static void restartGlusterd(WorldFixture cluster, NodeName node) {
    StepResult result = cluster.execute(new HostStep.ConfigureGlusterd(node));
    assertEquals(new StepResult.Done(), result);
  }

  @Test
  void interruptedVolumeCreationCompletesOrNeedsNewBricks() {
    int effectCount = 0;
    for (int cutAt = 1; effectCount >= cutAt - 1; cutAt++) {
      effectCount = creationWithCut(cutAt);
    }
    assertTrue(effectCount >= 18, "effects reached: " + effectCount);
  }

  /**
   * Returns the number of effect notifications, which is less than requested if the creation
   * finished first.
   */
  private static int creationWithCut(int cutAt) {
    int[] effects = {0};
    boolean[] armed = {false};
    WorldFixture cluster =
        new WorldFixture(
            3,
            (machine, phase, effect) -> {
              if (armed[0] && ++effects[0] == cutAt) {
                throw new PowerCutException(effect);
              }
            });
    build(cluster);
    armed[0] = true;
    attempt(cluster, creation(1));
    armed[0] = false;
    cluster.world.advance(Duration.ofSeconds(60));
    finish(cluster);
    return effects[0];
  }

  private static NodeStep creation(int number) {
    return new VolumeStep.CreateVolume(
        pi(1),
        DOCKER,
        List.of(location(1, number), location(2, number), location(3, number)),
        0,
        WorldFixture.options("on"));
  }

  private static void finish(WorldFixture cluster) {
    if (!(cluster.execute(creation(1)) instanceof StepResult.Done)) {
      for (int node = 1; node <= 3; node++) {
        cluster.assertDone(new StorageStep.CreateBrick(pi(node), DOCKER, location(node, 2)));
      }
      cluster.assertDone(creation(2));
    }
    cluster.world.advance(Duration.ofSeconds(5));
    cluster.assertDone(new VolumeStep.StartVolume(pi(1), DOCKER, cluster.volume(1).id()));
    cluster.world.advance(Duration.ofSeconds(5));
    List<NodeName> servers = List.of(pi(1), pi(2));
    cluster.assertDone(
        new MountStep.MountVolume(
            pi(3),
            DOCKER,
            WorldFixture.MOUNT_POINT,
            new MountStatus.Source.Volume(DOCKER),
            servers));
    cluster.assertDone(
        new MountStep.CreateDirectories(
            pi(3), DOCKER, WorldFixture.MOUNT_POINT, VolumeSpec.Layout.STANDARD));
    assertEquals(3, cluster.volume(3).bricks().size());
  }
}
