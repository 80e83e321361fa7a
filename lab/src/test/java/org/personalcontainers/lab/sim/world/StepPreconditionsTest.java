package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.lab.sim.world.WorldFixture.DOCKER;
import static org.personalcontainers.lab.sim.world.WorldFixture.MOUNT_POINT;
import static org.personalcontainers.lab.sim.world.WorldFixture.address;
import static org.personalcontainers.lab.sim.world.WorldFixture.known;
import static org.personalcontainers.lab.sim.world.WorldFixture.location;
import static org.personalcontainers.lab.sim.world.WorldFixture.pi;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.BrickStep.ReplaceBrick.Loss;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** Tests how the agent handles steps that do not match the node's state. */
class StepPreconditionsTest {
  private static final SwarmId SWARM = new SwarmId("another-swarm");
  private static final SwarmNodeId MEMBER = new SwarmNodeId("another-member");
  private static final PeerId PEER = new PeerId("another-peer");
  private static final VolumeId VOLUME = new VolumeId("another-volume");
  private static final Subnet SUBNET = new Subnet(new IpAddress("172.20.20.0"), 24);
  private static final JobId JOB = new JobId(OperationId.of(1), "test");
  private static final StackName BLOG = new StackName("blog");
  private static final NetworkName NETWORK = new NetworkName("proxy");

  private final WorldFixture cluster = WorldFixture.converged();

  /** Returns one step of each kind for pi1, none of which matches the actual state. */
  private static List<NodeStep> mismatchedSteps() {
    return Stream.of(
            hostSteps(), membershipSteps(), clusterSteps(), poolSteps(), diskSteps(), blockSteps())
        .flatMap(List::stream)
        .toList();
  }

  private static List<NodeStep> hostSteps() {
    return List.of(
        new HostStep.WriteHosts(pi(1), new TreeMap<>()),
        new HostStep.WriteFirewall(pi(1), new TreeSet<>()),
        new HostStep.RemoveFirewall(pi(1)),
        new HostStep.StartJob(pi(1), JOB, new BackgroundJob.DeleteBrick(DOCKER, location(1, 7))),
        new HostStep.RemoveJob(pi(1), JOB),
        new HostStep.WriteMacvlanRoutes(pi(1), List.of()),
        new HostStep.ConfigureGlusterd(pi(1)),
        new HostStep.CreateStorageKey(pi(1)),
        new HostStep.SuspendMount(pi(1), DOCKER, MOUNT_POINT),
        new HostStep.InstallStorageCertificate(pi(1), "another-key", "pi1", new TreeSet<>()),
        new HostStep.SetStorageTls(pi(1), true),
        new HostStep.ConfigureShare(pi(1), new ShareName("media"), Optional.empty()),
        new HostStep.ConfigureVip(pi(1), Optional.empty(), false),
        new HostStep.WriteGrants(pi(1), List.of()),
        new HostStep.ConfigureInternalIngress(pi(1), Optional.empty()),
        new HostStep.InstallCertificates(pi(1), ContentHash.of(new byte[0])),
        new HostStep.SetDockerGid(pi(1), new GroupId(4242), Optional.empty()));
  }

  private static List<NodeStep> membershipSteps() {
    return List.of(
        new DaemonStep.InitSwarm(pi(1), address(1), DaemonStep.InitSwarm.DEFAULT_POOL),
        new DaemonStep.JoinSwarm(pi(1), address(1), SWARM, SwarmRole.MANAGER, pi(2), address(2)),
        new DaemonStep.AbandonJoin(pi(1)),
        new DaemonStep.ForceNewSwarm(pi(1), address(1), SWARM),
        new DaemonStep.LeaveSwarm(pi(1), MEMBER),
        new DaemonStep.RestartDocker(pi(1)));
  }

  private static List<NodeStep> clusterSteps() {
    return List.of(
        new SwarmStep.SetHeartbeat(pi(1), SWARM, Duration.ofSeconds(3), 1),
        new MemberStep.LabelNode(pi(1), MEMBER, pi(2), new TreeMap<>(), new TreeMap<>()),
        new MemberStep.SetAvailability(pi(1), MEMBER, pi(2), Availability.DRAIN, 1),
        new MemberStep.PromoteNode(pi(1), MEMBER, pi(2), 1),
        new MemberStep.DemoteNode(pi(1), MEMBER, pi(2), 1),
        new MemberStep.RemoveMember(pi(1), MEMBER, pi(2), 1),
        new SwarmStep.CreateOverlay(
            pi(1), SWARM, new SwarmNetwork.Overlay(NETWORK, Optional.of(SUBNET), true, false)),
        new SwarmStep.CreateMacvlan(
            pi(1), SWARM, new SwarmNetwork.Macvlan(NETWORK, new NetworkName("lan"))),
        range("172.20.20.208"),
        new SwarmStep.DeployStack(pi(1), SWARM, BLOG, ContentHash.of(new byte[0])),
        new SwarmStep.RemoveStack(pi(1), SWARM, BLOG),
        new SwarmStep.ReplaceTasks(pi(1), SWARM, BLOG, new ServiceName("web"), 1, false),
        new SwarmStep.UnpinService(pi(1), SWARM, BLOG, new ServiceName("web")));
  }

  private static SwarmStep.CreateMacvlanRange range(String first) {
    return new SwarmStep.CreateMacvlanRange(
        pi(1),
        new NetworkName("lan"),
        SUBNET,
        new IpAddress("172.20.20.1"),
        new InterfaceName("eth0"),
        new Subnet(new IpAddress(first), 30));
  }

  private static List<NodeStep> poolSteps() {
    return List.of(
        new GlusterdStep.ResetPeer(pi(1), new PeerId("unknown"), new TreeSet<>()),
        new GlusterdStep.CompleteHandshake(pi(1), pi(2), new PeerId("unknown")),
        new PoolStep.ProbePeer(pi(1), pi(2), PEER),
        new GlusterdStep.ResetLostNode(pi(1), Optional.of(PEER)),
        new VolumeStep.CreateVolume(
            pi(1), DOCKER, List.of(location(1, 7)), 0, WorldFixture.options("on")),
        new VolumeStep.DeleteIncompleteVolume(pi(1), DOCKER, VOLUME, location(1, 1)),
        new VolumeStep.SetVolumeOptions(pi(1), DOCKER, VOLUME, WorldFixture.options("off")),
        new VolumeStep.StartVolume(pi(1), DOCKER, VOLUME),
        new VolumeStep.DeleteVolume(pi(1), DOCKER, VOLUME),
        new GlusterdStep.StartBrick(pi(1), DOCKER, VOLUME),
        new BrickStep.ReplaceBrick(
            pi(1), DOCKER, VOLUME, location(1, 1), location(1, 2), Loss.REPLICA, Optional.empty()),
        new BrickStep.AddBricks(pi(1), DOCKER, VOLUME, List.of(location(1, 2)), 4, 0),
        new BrickStep.RemoveBricks(
            pi(1),
            DOCKER,
            VOLUME,
            List.of(location(1, 1)),
            2,
            BrickStep.RemoveBricks.Loss.NONE,
            Optional.empty()),
        new PoolStep.DetachPeer(pi(1), pi(2), PEER),
        new VolumeStep.ConvertDirectory(pi(1), DOCKER, location(1, 1), new TreeMap<>()),
        new VolumeStep.HealVolume(pi(1), DOCKER, VOLUME));
  }

  private static List<NodeStep> diskSteps() {
    return List.of(
        new GlusterdStep.RestorePeer(pi(1), new PeerId("unknown-peer"), PEER),
        new MountStep.UnmountDirectory(pi(1), DOCKER, MOUNT_POINT, WorldFixture.ROOT),
        new MountStep.SwitchMount(pi(1), DOCKER, MOUNT_POINT, WorldFixture.ROOT, List.of()),
        new MountStep.AdoptMount(pi(1), DOCKER, MOUNT_POINT, List.of()),
        new MountStep.CompleteAdoption(pi(1), DOCKER, MOUNT_POINT),
        new StorageStep.CreateBrick(
            pi(1), DOCKER, new BrickLocation(pi(1), WorldFixture.ROOT, 1, new BrickId("x"))),
        new MountStep.MountVolume(
            pi(1),
            DOCKER,
            MOUNT_POINT,
            new MountStatus.Source.Directory(WorldFixture.ROOT),
            List.of()),
        new MountStep.CreateDirectories(pi(1), DOCKER, MOUNT_POINT, VolumeSpec.Layout.STANDARD));
  }

  private static List<NodeStep> blockSteps() {
    BlockVolumeName volume = new BlockVolumeName("blog_data");
    return List.of(
        new BlockStep.AttachVolume(pi(1), volume, 0, Optional.empty()),
        new BlockStep.DetachVolume(pi(1), Optional.of(volume), 1),
        new BlockStep.GrowVolume(pi(1), volume, 1, 1L << 30),
        new BlockStep.WriteBrickFence(pi(1), BrickFence.NONE));
  }

  @Test
  void coversEveryKindOfStep() {
    Set<Class<?>> kinds =
        mismatchedSteps().stream().map(NodeStep::getClass).collect(Collectors.toSet());
    assertEquals(
        leaves(NodeStep.class).collect(Collectors.toSet()),
        kinds,
        "every kind of step needs a sample");
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(StepPreconditionsTest::leaves)
        : Stream.of(type);
  }

  @Test
  void retriesEveryStepWhileDaemonsAreStalled() {
    for (SimDaemon daemon : SimDaemon.values()) {
      cluster.machine(1).stall(daemon, cluster.world.now().plus(Duration.ofSeconds(60)));
    }
    long before = cluster.world.changes();
    for (NodeStep step : mismatchedSteps()) {
      assertInstanceOf(StepResult.Retry.class, cluster.execute(step), step.toString());
    }
    assertEquals(before, cluster.world.changes());
  }

  @Test
  void mismatchedStepIsStaleAndChangesNothing() {
    long before = cluster.world.changes();
    for (NodeStep step : mismatchedSteps()) {
      boolean expectsNothing =
          step instanceof HostStep
              || step instanceof BlockStep.DetachVolume
              || step instanceof BlockStep.WriteBrickFence
              || step instanceof DaemonStep.RestartDocker
              || step instanceof MemberStep.RemoveMember
              || step instanceof SwarmStep.CreateMacvlanRange
              || step instanceof PoolStep.DetachPeer
              || step instanceof MountStep.MountVolume
              || step instanceof MountStep.UnmountDirectory
              || step instanceof MountStep.SwitchMount
              || step instanceof MountStep.CreateDirectories;
      if (!expectsNothing) {
        assertInstanceOf(StepResult.Stale.class, cluster.execute(step), step.toString());
      }
    }
    assertEquals(before, cluster.world.changes());
  }

  @Test
  void stepForAnotherNodeIsStale() {
    Machine first = cluster.machine(1);
    StepExecutor executor =
        new StepExecutor(
            pi(1),
            first.docker(),
            first.gluster(),
            first.host(),
            (via, swarm, role) -> first.docker().joinToken(swarm, role),
            StepPayload.NONE);
    assertInstanceOf(
        StepResult.Stale.class, executor.execute(new HostStep.ConfigureGlusterd(pi(2))));
  }

  @Test
  void reportsConflictsThatNeedOperator() {
    cluster.assertDone(range("172.20.20.208"));
    cluster.assertDone(range("172.20.20.208"));
    assertInstanceOf(StepResult.Blocked.class, cluster.execute(range("172.20.20.212")));
    StepResult mount =
        cluster.execute(
            new MountStep.MountVolume(
                pi(1),
                DOCKER,
                MOUNT_POINT,
                new MountStatus.Source.Directory(WorldFixture.ROOT),
                List.of()));
    assertInstanceOf(StepResult.Blocked.class, mount);
  }

  @Test
  void createsNoTreeWithoutWorkingMount() {
    cluster.machine(1).manually().unmount(MOUNT_POINT);
    StorageStep create =
        new MountStep.CreateDirectories(pi(1), DOCKER, MOUNT_POINT, VolumeSpec.Layout.STANDARD);
    assertInstanceOf(StepResult.Retry.class, cluster.execute(create));
    cluster.machine(2).crashMount(MOUNT_POINT);
    StorageStep hanging =
        new MountStep.CreateDirectories(pi(2), DOCKER, MOUNT_POINT, VolumeSpec.Layout.STANDARD);
    assertInstanceOf(StepResult.Retry.class, cluster.execute(hanging));
  }

  @Test
  void rejectsBrickWithAnotherId() {
    cluster.assertDone(new StorageStep.CreateBrick(pi(1), DOCKER, location(1, 2)));
    var other = new BrickLocation(pi(1), WorldFixture.ROOT, 2, new BrickId("other"));
    assertInstanceOf(
        StepResult.Stale.class,
        cluster.execute(
            new BrickStep.ReplaceBrick(
                pi(1),
                DOCKER,
                cluster.volume(1).id(),
                location(1, 1),
                other,
                Loss.REPLICA,
                Optional.empty())));
    assertEquals(location(1, 1).path(), cluster.volume(2).bricks().getFirst().path());
    assertEquals(0, known(cluster.volume(2).pendingHeals()));
  }

  @Test
  void doesNotReplaceUsedBrickAsEmpty() {
    cluster.assertDone(new StorageStep.CreateBrick(pi(1), DOCKER, location(1, 2)));
    var volume = cluster.volume(1).id();
    assertInstanceOf(
        StepResult.Stale.class,
        cluster.execute(
            new BrickStep.ReplaceBrick(
                pi(1),
                DOCKER,
                volume,
                location(1, 1),
                location(1, 2),
                Loss.NONE,
                Optional.empty())));
    assertEquals(location(1, 1).path(), cluster.volume(2).bricks().getFirst().path());
  }
}
