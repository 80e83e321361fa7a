package org.personalcontainers.lab.contract;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the block device contract against loop devices, GlusterFS and nftables. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealBlockDevicesContractTest extends BlockDevicesContract {
  private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  private RealLab lab;
  @AutoClose private RealContractNodes nodes;

  @BeforeAll
  void setUp(RealLab realLab) {
    lab = realLab;
    nodes = new RealContractNodes(lab, new HostAndGluster());
  }

  private static final class HostAndGluster implements RealContractNodes.Ports {
    @Override
    public HostSystem host(Path root, CommandRunner runner) {
      return new LinuxHost(root, runner, Duration.ZERO, (address, responses) -> {});
    }

    /** The link to a node's root has the node's name. */
    @Override
    public GlusterDaemon gluster(Path root, CommandRunner runner) {
      NodeName name = new NodeName(String.valueOf(root.getFileName()));
      return new GlusterCliAdapter(name, runner, Duration.ZERO, HANDSHAKE_TIMEOUT);
    }
  }

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  /** Container nodes lack CAP_SYS_RESOURCE. BlockVolumeOnVmTest covers the growth. */
  @Override
  boolean canResize() {
    return false;
  }

  @Override
  boolean canWrite(NodePorts node) {
    String file = "of=" + VOLUME.dataDirectory() + "/probe";
    return lab.node(node.name())
        .run("dd", "if=/dev/urandom", file, "bs=4k", "count=1", "conv=fsync")
        .ok();
  }

  @Override
  void fill(NodePorts node, long bytes) {
    nodes.shell(
        node,
        "cd %s && head -c %d /dev/zero > large && sync large"
            .formatted(VOLUME.dataDirectory(), bytes));
  }

  /** In automatic mode, e2fsck does not use the backup superblocks. */
  @Override
  void damageImage(NodePorts node) {
    nodes.shell(node, "dd if=/dev/zero of=" + VOLUME.image() + " bs=4k count=1 conv=notrunc,fsync");
  }

  @Override
  void flushFence(NodePorts node) {
    nodes.shell(node, "nft delete table inet personal_containers_fence");
  }
}
