package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.gluster.host.GlusterCliAdapter;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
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

  /**
   * One brick fences an idle holder, so no write fails there. The holder then writes to the other
   * two until the second fence, and the volume moves to the node with the outdated brick.
   */
  @Test
  void keepsWritesAcknowledgedBetweenTwoFences() {
    List<NodePorts> all = store();
    NodePorts holder = all.get(0);
    NodePorts current = all.get(1);
    NodePorts outdated = all.get(2);
    assertDone(() -> blocks(holder).attach(VOLUME, 1, Optional.of(SIZE)));
    nodes.shell(holder, "sync -f " + VOLUME.dataDirectory());
    String idle =
        "getfattr -n trusted.afr.dirty -e hex /gluster/volumes/blocks/brick.1/*.img | grep '=0x0*$'";
    eventually(() -> lab.node(outdated.name()).run("sh", "-c", idle).ok());
    BrickFence fence =
        new BrickFence(
            2,
            new TreeSet<>(List.of(holder.name())),
            new TreeSet<>(List.of(current.address(), outdated.address())));
    assertDone(() -> blocks(outdated).fence(fence));

    RealNode writer = lab.node(holder.name());
    String file = VOLUME.dataDirectory() + "/lines";
    writer.shell(": > /run/acknowledged");
    writer.output(
        "systemd-run",
        "--unit=writer",
        "sh",
        "-c",
        "while echo >> %1$s && sync %1$s; do echo >> /run/acknowledged; done".formatted(file));
    eventually(() -> lines(holder, "/run/acknowledged") >= 20);
    assertDone(() -> blocks(current).fence(fence));
    eventually(() -> !writer.run("systemctl", "is-active", "writer").ok());

    assertDone(() -> blocks(outdated).attach(VOLUME, 3, Optional.empty()));
    int acknowledged = lines(holder, "/run/acknowledged");
    int stored = lines(outdated, file);
    assertTrue(stored >= acknowledged, stored + " of " + acknowledged + " lines are stored");
  }

  private int lines(NodePorts node, String file) {
    return Integer.parseInt(lab.node(node.name()).shell("cat " + file + " 2> /dev/null | wc -l"));
  }
}
