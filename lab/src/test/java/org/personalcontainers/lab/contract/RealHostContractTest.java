package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the host contract against a real host. */
@RealNodes(4)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealHostContractTest extends HostContract {
  /** Creates a network namespace on Docker's bridge, like a container without an image. */
  private static final String CREATE_NAMESPACE =
      """
      set -e
      systemctl start docker
      gateway=$(ip -4 -o addr show dev docker0 | sed -E 's/.* inet ([0-9.]+).*/\\1/')
      ip netns add box
      ip link add box type veth peer name eth0 netns box
      ip link set box master docker0 up
      ip -n box addr add ${gateway%.*}.99/24 dev eth0
      ip -n box link set eth0 up
      ip -n box route add default via $gateway
      """;

  private static final String OPEN_RULE =
      """
      set -e
      chain="inet personal_containers internal"
      handle=$(nft -a list chain $chain | sed -n 's/.*udp dport.* drop # handle //p')
      nft replace rule $chain handle $handle udp dport { 4789, 7946 } accept
      """;

  private RealLab lab;
  @AutoClose private RealContractNodes nodes;

  @BeforeAll
  void setUp(RealLab realLab) {
    lab = realLab;
    nodes = new RealContractNodes(lab, new OnlyHost());
  }

  private static final class OnlyHost implements RealContractNodes.Ports {
    @Override
    public HostSystem host(Path root, CommandRunner runner) {
      return new LinuxHost(root, runner, Duration.ZERO, (address, responses) -> {});
    }
  }

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  @Override
  void tamperWithFirewall(NodePorts node) {
    nodes.shell(node, OPEN_RULE);
  }

  /**
   * The container's traffic is masqueraded with its node's address, which the other node allows.
   */
  @Test
  void containerCannotReachInternalPortsOfOtherNodes() {
    List<NodePorts> two = nodes.fresh(2);
    TreeSet<IpAddress> members = new TreeSet<>(List.of(two.get(0).address(), two.get(1).address()));
    two.forEach(node -> assertDone(() -> node.host().writeFirewall(members)));
    RealNode source = lab.node(two.getFirst().name());
    String target = two.getLast().address().value();
    lab.node(two.getLast().name()).shell("systemd-run -q --unit=listener nc -k -l 24008");
    source.shell(CREATE_NAMESPACE);

    eventually(() -> source.run("nc", "-z", "-w", "2", target, "24008").ok());
    eventually(() -> isReachedFromContainer(source, target, "22"));
    assertFalse(isReachedFromContainer(source, target, "24008"));
  }

  private static boolean isReachedFromContainer(RealNode node, String address, String port) {
    return node.run("nsenter", "--net=/run/netns/box", "nc", "-z", "-w", "2", address, port).ok();
  }

  /**
   * No overlay network uses the port yet, so the listener receives whatever the firewall accepts.
   */
  @Test
  void dropsOverlayTrafficFromNonMembers() {
    List<NodePorts> three = nodes.fresh(3);
    List<RealNode> real = three.stream().map(node -> lab.node(node.name())).toList();
    TreeSet<IpAddress> members =
        new TreeSet<>(List.of(three.get(0).address(), three.get(1).address()));
    assertDone(() -> three.getFirst().host().writeFirewall(members));
    real.getFirst()
        .shell("systemd-run -q --unit=listener sh -c 'exec nc -k -u -l 4789 > /run/received'");

    eventually(() -> {
      send(real.get(2), "outsider", three.getFirst());
      send(real.get(1), "member", three.getFirst());
      return real.getFirst().output("cat", "/run/received").contains("member");
    });

    assertFalse(real.getFirst().output("cat", "/run/received").contains("outsider"));
  }

  private static void send(RealNode from, String text, NodePorts to) {
    from.shell("echo " + text + " | nc -u -w 1 " + to.address() + " 4789");
  }

  /**
   * The package configures glusterd before its first start, so the bootstrap does not need to
   * restart it.
   */
  @Test
  void glusterdIsConfiguredFromFirstStart() {
    NodePorts node = nodes.fresh(1).getFirst();
    lab.node(node.name()).output("systemctl", "enable", "--now", "glusterd");
    assertEquals(HostStatus.GlusterdUnit.CONFIGURED, awaitKnown(node.host()::status).glusterd());
    String hasOption = "grep -q max-port=24135 /proc/$(systemctl show -P MainPID glusterd)/cmdline";
    eventually(() -> lab.node(node.name()).run("sh", "-c", hasOption).ok());
  }

  @Test
  void restartsManuallyStoppedGlusterd() {
    NodePorts node = nodes.fresh(1).getFirst();
    assertDone(node.host()::configureGlusterd);
    lab.node(node.name()).output("systemctl", "stop", "glusterd");
    assertEquals(HostStatus.GlusterdUnit.UNCONFIGURED, awaitKnown(node.host()::status).glusterd());

    assertDone(node.host()::configureGlusterd);

    assertEquals(HostStatus.GlusterdUnit.CONFIGURED, awaitKnown(node.host()::status).glusterd());
    assertEquals(
        "active", lab.node(node.name()).output("systemctl", "is-active", "glusterd").strip());
  }

  /** A peer that loses power during its first handshake leaves such a file. */
  @Test
  void restartsGlusterdToDropIncompletePeer() {
    NodePorts node = nodes.fresh(1).getFirst();
    assertDone(node.host()::configureGlusterd);
    lab.node(node.name())
        .shell(
            """
            set -e
            cd /var/lib/glusterd/peers
            echo uuid=00000000-0000-0000-0000-000000000000 > pi9
            touch -d '1 minute ago' pi9
            """);
    assertEquals(HostStatus.GlusterdUnit.UNCONFIGURED, awaitKnown(node.host()::status).glusterd());

    assertDone(node.host()::configureGlusterd);

    assertEquals(HostStatus.GlusterdUnit.CONFIGURED, awaitKnown(node.host()::status).glusterd());
    assertEquals("", lab.node(node.name()).output("ls", "/var/lib/glusterd/peers").strip());
  }

  @Test
  void createsDirectoriesOnlyInVolumeWithInheritedPermissions() {
    NodePorts node = nodes.fresh(1).getFirst();
    VolumeName data = new VolumeName("data");
    HostPath mountPoint = new HostPath("/opt/docker");
    BrickLocation brick =
        new BrickLocation(
            node.name(), new HostPath("/gluster/volumes/data"), 1, new BrickId("one"));
    assertDone(() -> node.host().createBrick(data, brick));
    assertDone(() ->
        node.host()
            .mount(data, mountPoint, new MountStatus.Source.Directory(brick.path()), List.of()));
    assertDone(() -> node.host().createStandardDirectories(mountPoint, VolumeSpec.Layout.STANDARD));

    HostPath elsewhere = new HostPath("/srv/redis");
    HostPath redis = mountPoint.resolve("services").resolve("redis");
    assertDone(() ->
        node.host().createDirectories(new TreeSet<>(List.of(elsewhere, redis.resolve("data")))));

    assertEquals(
        "2775 root docker\n2775 root docker",
        lab.node(node.name())
            .output("stat", "-c", "%a %U %G", redis.value(), redis.resolve("data").value())
            .strip());
    assertFalse(lab.node(node.name()).run("test", "-e", elsewhere.value()).ok());
  }
}
