package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.fail;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Provides real nodes for Gluster tests. Resets them by deleting Gluster's state, which is faster
 * than replacing their disks.
 */
final class RealGlusterNodes implements ContractNodes {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** Real daemons share the host with other workloads. */
  private static final int TIMEOUT_FACTOR = 2;

  private static final String CLEAN =
      """
      systemctl stop glusterd
      umount -l /mnt/data
      pkill -9 -x glusterfs; pkill -9 -x glusterfsd
      rm -rf /gluster/volumes /var/lib/glusterd/glusterd.info /var/lib/glusterd/options
      rm -rf /var/lib/glusterd/vols/* /var/lib/glusterd/peers/* /var/lib/glusterd/glustershd
      sed -i '/# contract$/d' /etc/hosts
      rm -rf /etc/systemd/system/glusterd.service.d
      systemctl daemon-reload
      systemctl reset-failed glusterd
      systemctl start glusterd
      """;

  /** A handshake that takes longer counts as interrupted. */
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  /** The self-heal daemon starts asynchronously with the volume. */
  private static final Duration SELF_HEAL_START_TIMEOUT = Duration.ofSeconds(30);

  private final RealLab lab;

  RealGlusterNodes(RealLab lab) {
    this.lab = lab;
  }

  @Override
  public List<NodePorts> fresh(int count) {
    List<RealNode> all = lab.nodes();
    all.parallelStream().forEach(this::clean);
    return all.stream().limit(count).map(RealGlusterNodes::ports).toList();
  }

  private void clean(RealNode node) {
    if (!node.isRunning()) {
      lab.boot(node.name(), BrickDiskState.ATTACHED);
    }
    node.shell(CLEAN);
  }

  private static NodePorts ports(RealNode node) {
    return new NodePorts(
        node.name(),
        new IpAddress(node.address()),
        noDocker(),
        new GlusterCliAdapter(
            node.name(), new NsenterProcessRunner(node), Duration.ZERO, HANDSHAKE_TIMEOUT),
        new ShellHost(node));
  }

  private static DockerDaemon noDocker() {
    return (DockerDaemon)
        Proxy.newProxyInstance(
            DockerDaemon.class.getClassLoader(),
            new Class<?>[] {DockerDaemon.class},
            (_, method, _) -> {
              throw new UnsupportedOperationException(
                  "unexpected call in the Gluster contract: " + method);
            });
  }

  @Override
  public void sync(NodePorts node) {
    lab.node(node.name()).output("sync");
  }

  void emptyBrick(NodePorts node) {
    lab.node(node.name())
        .shell(
            """
            set -e
            pkill -9 -x glusterfsd || true
            cd /gluster/volumes/data
            rm -r brick.1
            mkdir brick.1
            """);
  }

  void killBrick(NodePorts node) {
    lab.node(node.name()).output("pkill", "-KILL", "-x", "glusterfsd");
  }

  void killSelfHealDaemon(NodePorts node) {
    RealNode realNode = lab.node(node.name());
    eventually(
        SELF_HEAL_START_TIMEOUT,
        () -> realNode.run("pkill", "-KILL", "-f", "volfile-id [s]hd/").ok());
  }

  void deleteClientVolfiles(NodePorts node) {
    lab.node(node.name()).shell("rm /var/lib/glusterd/vols/data/*-fuse.vol");
  }

  /** Writes the peer state "request sent and received". */
  void interruptHandshake(NodePorts node, PeerId peer) {
    lab.node(node.name())
        .shell(
            """
            set -e
            systemctl stop glusterd
            sed -i 's/^state=.*/state=5/' /var/lib/glusterd/peers/%s
            systemctl start glusterd
            """
                .formatted(peer));
  }

  @Override
  public void powerOff(NodePorts node) {
    lab.kill(List.of(node.name()));
  }

  @Override
  public void boot(NodePorts node) {
    lab.boot(node.name(), BrickDiskState.ATTACHED);
  }

  @Override
  public void bootWithoutDisk(NodePorts node) {
    lab.boot(node.name(), BrickDiskState.DETACHED);
  }

  @Override
  public void attachDisk(NodePorts node) {
    lab.attach(node.name());
  }

  @Override
  public void eventually(Duration timeout, BooleanSupplier condition) {
    long deadline = System.nanoTime() + timeout.multipliedBy(TIMEOUT_FACTOR).toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        fail("condition not met within " + timeout.multipliedBy(TIMEOUT_FACTOR));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }
}
