package org.personalcontainers.lab.cluster;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** Inspects block volumes and the block store through Gluster and the kernel, without pcctl. */
public record BlockStoreProbe(RealLab lab) {
  /** Matches the command line of the block store's Gluster client. */
  public static final String CLIENT_PROCESS = "glusterfs .*" + BlockVolumeName.STORE_MOUNT + "$";

  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final String STORE = BlockVolumeName.STORE.value();

  /** A volume's image in one brick. */
  public record Copy(RealNode node, String path) {
    public long sizeBytes() {
      return Long.parseLong(node.output("stat", "--format=%s", path));
    }

    public String checksum() {
      return node.outputWithin(TIMEOUT, "md5sum", path).split(" ", -1)[0];
    }

    @Override
    public String toString() {
      return node + ":" + path;
    }
  }

  /** Returns the running nodes that have the volume mounted. A fenced node can be among them. */
  public List<RealNode> mountedOn(BlockVolumeName volume) {
    return LabStack.runningNodes(lab).stream()
        .filter(
            node ->
                node.output("cat", "/proc/1/mountinfo").contains(" " + volume.mountPoint() + " "))
        .toList();
  }

  public static boolean enforcesFence(RealNode node) {
    return node.run("nft", "list", "table", "inet", "personal_containers_fence").ok();
  }

  public List<Copy> copies(BlockVolumeName volume) {
    return anyNode()
        .shell("gluster volume info " + STORE + " | sed -n 's/^Brick[0-9][0-9]*: //p'")
        .lines()
        .map(brick -> brick.split(":", 2))
        .map(brick -> new Copy(lab.node(brick[0]), brick[1] + "/" + volume + ".img"))
        .toList();
  }

  /** Waits until all bricks are online and have nothing to heal. */
  public void awaitHealed() {
    Await.until(TIMEOUT, Duration.ofSeconds(3), "volume " + STORE + " to heal", this::isHealed);
  }

  private boolean isHealed() {
    String info = "timeout 50 gluster --mode=script volume heal " + STORE + " info";
    CommandResult result = anyNode().run(info.split(" ", -1));
    List<String> counts =
        result.out().lines().filter(line -> line.startsWith("Number of entries:")).toList();
    return result.ok()
        && !counts.isEmpty()
        && counts.stream().allMatch(line -> line.strip().endsWith(": 0"));
  }

  /** Throws unless all copies of a detached volume are identical and pass a full e2fsck. */
  public void verifyCopies(BlockVolumeName volume) {
    List<Copy> copies = copies(volume);
    List<String> checksums = copies.stream().map(Copy::checksum).toList();
    if (checksums.stream().distinct().count() != 1) {
      throw new LabException("the copies " + copies + " differ: " + checksums);
    }
    Copy copy = copies.getFirst();
    CommandResult check = copy.node().runWithin(TIMEOUT, "e2fsck", "-fn", copy.path());
    if (!check.ok()) {
      throw new LabException("the file system in " + copy + " is damaged: " + check.out());
    }
  }

  private RealNode anyNode() {
    return LabStack.runningNodes(lab).getFirst();
  }
}
