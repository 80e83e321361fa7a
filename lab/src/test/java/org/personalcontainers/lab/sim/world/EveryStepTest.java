package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.sim.world.WorldFixture.at;
import static org.personalcontainers.lab.sim.world.WorldFixture.known;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.BrickStep.ReplaceBrick.Loss;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

class EveryStepTest {
  private final WorldFixture cluster = WorldFixture.converged();

  @Test
  void buildsThreeNodeCluster() {
    for (int number = 1; number <= 3; number++) {
      assertEquals(SwarmNode.State.READY, cluster.member(1, number).state());
      assertEquals(SwarmRole.MANAGER, cluster.member(1, number).role());
      assertEquals(3, cluster.swarm(number).nodes().size());
      assertEquals(2, known(cluster.observe(number).pool()).peers().size());
      MountStatus mount = at(known(cluster.observe(number).mounts()), WorldFixture.MOUNT_POINT);
      assertEquals(MountStatus.Health.RESPONSIVE, mount.health());
      assertEquals(MountStatus.Tree.COMPLETE, mount.tree());
    }
    assertTrue(cluster.volume(2).bricks().stream().allMatch(b -> b.state() == Brick.State.ONLINE));
    assertEquals(known(cluster.volume(3).pendingHeals()), 0);
  }

  @Test
  void repeatedStepsHaveNoEffect() {
    long before = cluster.world.changes();
    assertEquals(
        new StepResult.Done(),
        cluster.execute(new PoolStep.ProbePeer(pi(1), pi(2), cluster.peer(2))));
    assertEquals(
        new StepResult.Done(),
        cluster.execute(
            new VolumeStep.CreateVolume(
                pi(1),
                WorldFixture.DOCKER,
                List.of(
                    WorldFixture.location(1, 1),
                    WorldFixture.location(2, 1),
                    WorldFixture.location(3, 1)),
                0,
                WorldFixture.options("on"))));
    assertEquals(new StepResult.Done(), cluster.execute(cluster.join(2, SwarmRole.MANAGER)));
    assertEquals(before, cluster.world.changes());
  }

  @Test
  void labelsNodeWhoseVersionChangedAfterThePlan() {
    SwarmNode member = cluster.member(1, 3);
    var labels = new TreeMap<>(Map.of(new LabelName("media"), "true"));
    NodeStep label = new MemberStep.LabelNode(pi(1), member.id(), pi(3), member.labels(), labels);
    cluster.assertDone(
        new MemberStep.SetAvailability(
            pi(1), member.id(), pi(3), Availability.PAUSE, member.version()));

    cluster.assertDone(label);

    assertEquals(labels, cluster.member(1, 3).labels());
  }

  @Test
  void labelsDrainsDemotesAndPromotesNode() {
    SwarmNode member = cluster.member(1, 3);
    TreeMap<LabelName, String> labels = new TreeMap<>();
    labels.put(new LabelName("media"), "true");
    NodeStep label = new MemberStep.LabelNode(pi(1), member.id(), pi(3), member.labels(), labels);
    cluster.assertDone(label);
    cluster.assertDone(label);
    assertInstanceOf(
        StepResult.Stale.class,
        cluster.execute(
            new MemberStep.SetAvailability(
                pi(1), member.id(), pi(3), Availability.DRAIN, member.version())));
    cluster.assertDone(
        new MemberStep.SetAvailability(
            pi(2), member.id(), pi(3), Availability.DRAIN, cluster.member(1, 3).version()));
    cluster.assertDone(
        new MemberStep.DemoteNode(pi(1), member.id(), pi(3), cluster.member(1, 3).version()));
    cluster.world.advance(Duration.ofSeconds(2));
    assertEquals(
        new SwarmMembership.Member(member.id(), SwarmRole.WORKER, Optional.empty()),
        known(cluster.observe(3).swarm()));
    cluster.assertDone(
        new MemberStep.PromoteNode(pi(1), member.id(), pi(3), cluster.member(1, 3).version()));
    cluster.world.advance(Duration.ofSeconds(2));
    assertEquals(labels, cluster.swarm(3).node(member.id()).orElseThrow().labels());
  }

  @Test
  void createsNetworkOnce() {
    Subnet subnet = new Subnet(new IpAddress("172.20.20.0"), 24);
    SwarmNetwork.Overlay overlay =
        new SwarmNetwork.Overlay(new NetworkName("proxy"), Optional.of(subnet), true, false);
    NodeStep create = new SwarmStep.CreateOverlay(pi(1), cluster.swarm(1).id(), overlay);
    cluster.assertDone(create);
    cluster.assertDone(create);
    SwarmNetwork.Overlay other =
        new SwarmNetwork.Overlay(new NetworkName("proxy"), Optional.of(subnet), false, false);
    assertInstanceOf(
        StepResult.Blocked.class,
        cluster.execute(new SwarmStep.CreateOverlay(pi(1), cluster.swarm(1).id(), other)));
    assertEquals(overlay, cluster.swarm(3).networks().get(new NetworkName("proxy")));
  }

  @Test
  void deploysStackOnceAndRemovesIt() {
    SwarmId swarm = cluster.swarm(1).id();
    StackName blog = new StackName("blog");
    RenderedStack stack =
        new RenderedStack(
            "services:\n  web:\n    image: \"blog:1\"\n", new TreeMap<>(), new TreeMap<>());
    NodeStep deploy = new SwarmStep.DeployStack(pi(1), swarm, blog, stack.content());
    assertInstanceOf(StepResult.Retry.class, cluster.execute(deploy));
    assertEquals(new StepResult.Done(), cluster.execute(deploy, StepPayload.of(stack)));
    long before = cluster.world.changes();
    assertEquals(new StepResult.Done(), cluster.execute(deploy, StepPayload.of(stack)));
    assertEquals(before, cluster.world.changes());
    assertTrue(known(cluster.swarm(3).stacks()).containsKey(blog));
    cluster.assertDone(new SwarmStep.RemoveStack(pi(2), swarm, blog));
    cluster.assertDone(new SwarmStep.RemoveStack(pi(2), swarm, blog));
    assertEquals(new TreeMap<>(), known(cluster.swarm(3).stacks()));
  }

  @Test
  void installsOnlyMatchingCertificateBundle() {
    CertificateBundle bundle = CertificateBundle.none();
    NodeStep install = new HostStep.InstallCertificates(pi(1), bundle.content());
    assertInstanceOf(StepResult.Retry.class, cluster.execute(install));
    NodeStep other =
        new HostStep.InstallCertificates(
            pi(1), ContentHash.of("other".getBytes(StandardCharsets.UTF_8)));
    assertInstanceOf(StepResult.Stale.class, cluster.execute(other, StepPayload.of(bundle)));
    assertEquals(new StepResult.Done(), cluster.execute(install, StepPayload.of(bundle)));
    assertEquals(new StepResult.Done(), cluster.execute(install));
  }

  @Test
  void replacesLostMachineUnderSameName() {
    SwarmNode old = cluster.member(1, 3);
    PeerId oldPeer = cluster.peer(3);
    cluster.machine(3).wipe();
    cluster.world.advance(Duration.ofSeconds(40));
    cluster.machine(3).boot();
    cluster.world.advance(Duration.ofSeconds(30));
    cluster.writeHosts();

    assertEquals(new SwarmMembership.Inactive(), known(cluster.observe(3).swarm()));
    assertEquals(SwarmNode.State.DOWN, cluster.swarm(1).node(old.id()).orElseThrow().state());
    long version = cluster.swarm(1).node(old.id()).orElseThrow().version();
    cluster.assertDone(new MemberStep.DemoteNode(pi(1), old.id(), pi(3), version));
    cluster.world.advance(Duration.ofSeconds(2));
    version = cluster.swarm(1).node(old.id()).orElseThrow().version();
    cluster.assertDone(new MemberStep.RemoveMember(pi(1), old.id(), pi(3), version));
    cluster.assertDone(cluster.join(3, SwarmRole.MANAGER));
    assertEquals(3, cluster.swarm(3).nodes().size());

    cluster.assertDone(new GlusterdStep.RestorePeer(pi(3), cluster.peer(3), oldPeer));
    cluster.assertDone(new PoolStep.ProbePeer(pi(3), pi(1), cluster.peer(1)));
    cluster.eventually(
        Duration.ofSeconds(30),
        () ->
            known(cluster.observe(2).pool()).peers().values().stream()
                .allMatch(p -> p.state() == GlusterPeer.State.IN_CLUSTER));
    cluster.assertDone(
        new StorageStep.CreateBrick(pi(3), WorldFixture.DOCKER, WorldFixture.location(3, 2)));
    cluster.assertDone(
        new BrickStep.ReplaceBrick(
            pi(1),
            WorldFixture.DOCKER,
            cluster.volume(1).id(),
            WorldFixture.location(3, 1),
            WorldFixture.location(3, 2),
            Loss.REPLICA,
            Optional.empty()));
    cluster.world.advance(Duration.ofSeconds(5));
    cluster.assertDone(
        new VolumeStep.HealVolume(pi(1), WorldFixture.DOCKER, cluster.volume(1).id()));
    cluster.eventually(Duration.ofSeconds(60), () -> known(cluster.volume(2).pendingHeals()) == 0);
    assertTrue(cluster.world.volumesWithDataLoss().isEmpty());
  }
}
