package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.cluster.BlockStoreProbe.Copy;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** All nodes lose power while a write to a block volume is on only one brick. See ADR 95. */
@RealNodes(3)
class PowerCutInWriteTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final BlockVolumeName VOLUME = new BlockVolumeName("cut_data");

  /**
   * Each write goes to another shard than the last. It syncs nothing, which would save the marks.
   */
  private static final String WRITER =
      """
      i=0
      while dd if=/dev/urandom of="$1" bs=4K count=1 seek=$((i * 4099 % 16000)) \
          oflag=direct conv=notrunc status=none; do
        i=$((i + 1))
      done
      """;

  @Test
  void copiesAreEqualAfterwards(RealLab lab) {
    CatalogueCluster.bootstrap(lab);
    LabStack.loadImages(lab, DatabaseStack.SQLITE_IMAGE);
    LabStack stack = new LabStack(lab, "cut");
    stack.deploy(
        """
        services:
          idle: {image: "%s", entrypoint: [sleep, 1d], stop_signal: SIGKILL, volumes: ["data:/data"]}
        volumes:
          data: {x-size: 128M}
        """
            .formatted(DatabaseStack.SQLITE_IMAGE));
    BlockStoreProbe store = new BlockStoreProbe(lab);
    RealNode holder = store.mountedOn(VOLUME).getFirst();
    String file = VOLUME.mountPoint() + "/file";
    holder.output("dd", "if=/dev/zero", "of=" + file, "bs=1M", "count=64", "conv=fsync");
    List<Copy> copies = store.copies(VOLUME);
    holder.output("systemd-run", "--expand-environment=no", "sh", "-c", WRITER, "sh", file);

    Await.until(TIMEOUT, "a write that is on only one brick", () -> holdsWrite(copies, holder));
    List<NodeName> names = lab.nodes().stream().map(RealNode::name).toList();
    lab.kill(names);
    lab.boot(names, BrickDiskState.ATTACHED);

    Await.until(TIMEOUT, "the volume to be attached", () -> !store.mountedOn(VOLUME).isEmpty());
    new MaintainedCluster(lab).awaitHealthy();
    stack.stop();
    store.awaitHealed();
    assertEquals(1, copies.stream().map(Copy::checksums).distinct().count());
  }

  /** Pauses the other bricks, and leaves them paused if they lack a write. */
  private static boolean holdsWrite(List<Copy> copies, RealNode holder) {
    Copy ahead = copies.stream().filter(copy -> isOn(copy, holder)).findFirst().orElseThrow();
    List<Copy> others = copies.stream().filter(copy -> !isOn(copy, holder)).toList();
    signal(others, "-STOP");
    if (!ahead.checksums().equals(others.getFirst().checksums())) {
      return true;
    }
    signal(others, "-CONT");
    return false;
  }

  private static boolean isOn(Copy copy, RealNode node) {
    return copy.node().name().equals(node.name());
  }

  private static void signal(List<Copy> copies, String signal) {
    copies.forEach(copy -> copy.node().output("pkill", signal, "-f", "glusterfsd .*-id blocks"));
  }
}
