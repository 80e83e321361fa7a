package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Tests the mounts of one volume on three hosts. */
@RealNodes(value = 3, plainHosts = "mallory")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealVolumeMountTest {
  private static final VolumeName DATA = new VolumeName("data");
  private static final HostPath MOUNT_POINT = new HostPath("/opt/docker");
  private static final MountStatus.Source SOURCE = new MountStatus.Source.Volume(DATA);
  private static final MountStatus HEALTHY =
      new MountStatus(SOURCE, MountStatus.Health.RESPONSIVE, MountStatus.Tree.COMPLETE);

  private RealLab lab;
  private RealContractNodes nodes;
  private List<NodePorts> members;
  private List<NodeName> names;

  @BeforeAll
  void createVolume(RealLab realLab) {
    lab = realLab;
    nodes = new RealContractNodes(lab, new OnlyHost());
    members = nodes.fresh(3);
    names = members.stream().map(NodePorts::name).toList();
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    members.forEach(node -> hosts.put(node.name(), node.address()));
    for (NodePorts node : members) {
      BrickLocation brick =
          new BrickLocation(
              node.name(),
              new HostPath("/gluster/volumes/data"),
              1,
              new BrickId("of-" + node.name()));
      assertEquals(new DaemonResult.Done(), node.host().writeHosts(hosts));
      assertEquals(
          new DaemonResult.Done(), node.host().writeFirewall(new TreeSet<>(hosts.values())));
      assertEquals(new DaemonResult.Done(), node.host().configureGlusterd());
      assertEquals(new DaemonResult.Done(), node.host().createBrick(DATA, brick));
    }
    lab.node("pi1")
        .shell(
            """
            set -e
            gluster peer probe pi2; gluster peer probe pi3
            until [ "$(gluster peer status | grep -c 'Peer in Cluster (Connected)')" = 2 ]; do sleep 0.2; done
            b=/gluster/volumes/data/brick.1
            gluster --mode=script volume create data replica 3 pi1:$b pi2:$b pi3:$b force
            gluster --mode=script volume start data
            """);
  }

  private static final class OnlyHost implements RealContractNodes.Ports {
    @Override
    public HostSystem host(Path root, CommandRunner runner) {
      return new LinuxHost(root, runner, Duration.ZERO, (address, responses) -> {});
    }
  }

  private static DaemonResult mount(NodePorts node, List<NodeName> servers) {
    return node.host().mount(DATA, MOUNT_POINT, SOURCE, servers);
  }

  private static boolean isHealthy(NodePorts node) {
    return node.host()
        .mounts()
        .ifKnown()
        .filter(mounts -> HEALTHY.equals(mounts.get(MOUNT_POINT)))
        .isPresent();
  }

  private static boolean hasHealth(NodePorts node, MountStatus.Health health) {
    return node.host()
        .mounts()
        .ifKnown()
        .map(mounts -> mounts.get(MOUNT_POINT))
        .filter(mount -> mount.health() == health)
        .isPresent();
  }

  @Test
  @Order(1)
  void rejectsMountThatWouldHideFiles() {
    lab.node("pi1").shell("echo precious > /opt/docker/file");
    assertInstanceOf(DaemonResult.Rejected.class, mount(members.getFirst(), names));
    lab.node("pi1").shell("rm /opt/docker/file");
  }

  @Test
  @Order(2)
  void mountsOnAllNodesAndSharesTree() {
    members.forEach(node -> assertEquals(new DaemonResult.Done(), mount(node, names)));
    assertEquals(
        new DaemonResult.Done(),
        members
            .getFirst()
            .host()
            .createStandardDirectories(MOUNT_POINT, VolumeSpec.Layout.STANDARD));
    members.forEach(node -> nodes.eventually(Duration.ofSeconds(5), () -> isHealthy(node)));
    members.forEach(node ->
        assertInstanceOf(
            BrickContent.Claimed.class,
            PortContract.require(node.host().bricks().ifKnown().orElseThrow(), DATA)
                .bricks()
                .get(1)));
    assertFalse(
        lab.node("pi1")
            .run("unshare", "-m", "sh", "-c", "umount -l /opt/docker && touch /opt/docker/file")
            .ok());
  }

  @Test
  @Order(3)
  void allowsInternalPortsOnlyForNodes() {
    String address = lab.node("pi1").address();
    for (String port : List.of("24007", "2377", "7946")) {
      assertFalse(lab.node("mallory").run("nc", "-z", "-w", "2", address, port).ok(), port);
    }
    assertTrue(lab.node("mallory").run("nc", "-z", "-w", "2", address, "22").ok());
    assertTrue(lab.node("pi2").run("nc", "-z", "-w", "2", address, "24007").ok());
  }

  @Test
  @Order(4)
  void remountsAfterClientIsKilled() {
    NodePorts first = members.getFirst();
    lab.node("pi1").shell("kill -9 $(pgrep -f '[p]rocess-name fuse')");
    nodes.eventually(Duration.ofSeconds(10), () -> hasHealth(first, MountStatus.Health.DEAD));
    assertEquals(new DaemonResult.Done(), mount(first, names));
    assertTrue(isHealthy(first));
  }

  @Test
  @Order(5)
  void keepsMountWhoseClientIsSlow() {
    NodePorts first = members.getFirst();
    String client = lab.node("pi1").shell("pgrep -f '[p]rocess-name fuse'");
    lab.node("pi1").shell("kill -STOP $(pgrep -f '[p]rocess-name fuse')");
    nodes.eventually(Duration.ofSeconds(10), () -> hasHealth(first, MountStatus.Health.SLOW));
    assertInstanceOf(DaemonResult.Busy.class, mount(first, names));
    lab.node("pi1").shell("kill -CONT " + client);
    nodes.eventually(Duration.ofSeconds(10), () -> isHealthy(first));
    assertEquals(client, lab.node("pi1").shell("pgrep -f '[p]rocess-name fuse'"));
  }

  @Test
  @Order(6)
  void restartsKilledGlusterdWithoutRestartingBrick() {
    String brick = lab.node("pi2").shell("pgrep glusterfsd");
    lab.node("pi2").shell("kill -9 $(pgrep -x glusterd)");
    nodes.eventually(
        Duration.ofSeconds(20),
        () -> lab.node("pi2").run("systemctl", "is-active", "-q", "glusterd").ok());
    assertEquals(brick, lab.node("pi2").shell("pgrep glusterfsd"));
  }

  @Test
  @Order(7)
  void restoresAllMountsAfterPowerCut() {
    lab.kill(names);
    names.parallelStream().forEach(name -> lab.boot(name, BrickDiskState.ATTACHED));
    members.forEach(nodes::relinkRoot);
    members.forEach(node -> nodes.eventually(Duration.ofSeconds(90), () -> isHealthy(node)));
    for (NodePorts node : members) {
      assertTrue(
          lab.node(node.name())
              .shell("systemctl show docker -p After")
              .contains("opt-docker.mount"));
    }
  }
}
