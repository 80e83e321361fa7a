package org.personalcontainers.lab.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** Inspects block volumes and the block store through Gluster and the kernel, without pcctl. */
public record BlockStoreProbe(RealLab lab) {
  /** Matches the command line of the Gluster clients of the block store and of its volumes. */
  public static final String CLIENT_PROCESS =
      "glusterfs .*(" + BlockVolumeName.STORE_MOUNT + "|" + BlockVolumeName.CLIENT_ROOT + "/.*)$";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String OFFLINE = "-";
  private static final Set<String> NONE = Set.of("0");
  private static final String STORE = BlockVolumeName.STORE.value();

  /** A volume's image in one brick. */
  public record Copy(RealNode node, String path) {
    private static final String SHARDS =
"""
id=$(getfattr --absolute-names -n trusted.gfid -e hex "$1" | sed -nE 's/.*=0x(.{8})(.{4})(.{4})(.{4})/\\1-\\2-\\3-\\4-/p')
echo "$1"
find "${1%/*}/.shard" -name "$id.*" 2> /dev/null | sort -V
""";

    /** Returns the files of the shards in their order. The image's own file is the first. */
    public List<String> shards() {
      return node.output("sh", "-c", SHARDS, "sh", path).lines().toList();
    }

    public long sizeBytes() {
      return onShards("stat --format=%s").mapToLong(Long::parseLong).sum();
    }

    /** Returns one checksum for each shard. */
    public List<String> checksums() {
      return onShards("cksum").map(line -> line.split(" ", -1)[0]).toList();
    }

    private Stream<String> onShards(String command) {
      return node.outputWithin(
              TIMEOUT, "sh", "-c", "{ " + SHARDS + "} | xargs " + command, "sh", path)
          .lines();
    }

    @Override
    public String toString() {
      return node + ":" + path;
    }
  }

  /** Creates the block store, which otherwise appears with the first block volume. */
  public void createStore() {
    anyNode()
        .outputWithin(
            TIMEOUT,
            "sh",
            "-c",
            "pcctl cluster show --output yaml | sed -e '/^  block_volumes:/d'"
                + " -e 's/^storage:.*/storage:\\n  block_volumes: true/' | pcctl cluster apply --yes --file -");
  }

  /** Returns the running nodes that have the volume mounted. A fenced node can be among them. */
  public List<RealNode> mountedOn(BlockVolumeName volume) {
    return LabStack.runningNodes(lab).stream()
        .filter(node ->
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
    Await.until(TIMEOUT, Duration.ofSeconds(2), "volume " + STORE + " to heal", this::isHealed);
  }

  /** The second query omits the marks of interrupted writes, which stay until the next heal. */
  private boolean isHealed() {
    Set<String> counts = pendingCounts("info");
    return !counts.isEmpty()
        && !counts.contains(OFFLINE)
        && (counts.equals(NONE) || pendingCounts("statistics heal-count").equals(NONE));
  }

  private Set<String> pendingCounts(String query) {
    String command = "timeout 50 gluster --mode=script volume heal " + STORE + " " + query;
    CommandResult result = anyNode().run(command.split(" ", -1));
    return result.ok()
        ? result
            .out()
            .lines()
            .filter(line -> line.startsWith("Number of entries:"))
            .map(line -> line.substring(line.indexOf(':') + 1).strip())
            .collect(Collectors.toSet())
        : Set.of();
  }

  /** Throws unless all copies of a detached volume are identical and pass a full e2fsck. */
  public void verifyCopies(BlockVolumeName volume) {
    List<Copy> copies = copies(volume);
    List<List<String>> checksums = copies.stream().map(Copy::checksums).toList();
    if (checksums.stream().distinct().count() != 1) {
      throw new LabException("the shards of " + copies + " differ: " + checksums);
    }
    Copy copy = copies.getFirst();
    CommandResult check = copy.node().runWithin(TIMEOUT, "e2fsck", "-fn", volume.image().value());
    if (!check.ok()) {
      throw new LabException("the file system in " + copy + " is damaged: " + check.out());
    }
  }

  private RealNode anyNode() {
    return LabStack.runningNodes(lab).getFirst();
  }
}
