package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.value.NodeName;

/** A power cut loses unsynced data and nothing else, and does not close connections. */
@RealNodes(3)
class PowerCutTest {
  private static final String SIZE = "65536";

  /** All directories except the last are on the system disk. */
  private static final List<String> DIRECTORIES =
      List.of("/root", "/var/lib", "/var/lib/docker", "/gluster");

  /** Removes the file of an earlier test first: ext4 flushes a file that replaces its content. */
  private static final String WRITE_FILES =
      """
      set -e
      for place in "$@"; do
        rm -f $place/unsynced
        dd if=/dev/urandom of=$place/synced bs=64k count=1 conv=fsync 2>/dev/null
        python3 -c 'import os, sys; os.fsync(os.open(sys.argv[1], 0))' $place
      done
      for place in "$@"; do
        dd if=/dev/urandom of=$place/unsynced bs=64k count=1 2>/dev/null
      done
      """;

  @Test
  void losesUnsyncedDataOnAllDisks(RealLab lab) {
    writeFiles(lab);
    for (RealNode node : lab.nodes()) {
      assertEquals(List.of(SIZE, SIZE, SIZE, SIZE), sizes(node, "unsynced"), "before, " + node);
    }

    lab.kill(names(lab));
    Parallel.forEach(names(lab), name -> lab.boot(name, BrickDiskState.ATTACHED));

    for (RealNode node : lab.nodes()) {
      assertEquals(List.of(SIZE, SIZE, SIZE, SIZE), sizes(node, "synced"), "synced, " + node);
      // The file name may have reached the journal, but the data must not have reached the disk.
      assertTrue(sizes(node, "unsynced").stream().allMatch("0"::equals), "unsynced, " + node);
    }
  }

  /** The control case: without a simulated power cut, the host's page cache keeps all data. */
  @Test
  void removingContainerLosesNothing(RealLab lab) {
    writeFiles(lab);
    RealNode node = lab.node("pi1");

    node.destroy();
    lab.boot(node.name(), BrickDiskState.ATTACHED);

    assertEquals(List.of(SIZE, SIZE, SIZE, SIZE), sizes(node, "unsynced"));
  }

  @Test
  void leavesPeersWithOpenConnections(RealLab lab) {
    RealNode victim = lab.node("pi1");
    RealNode peer = lab.node("pi2");
    PortListener.start(peer, 7999, "nc -lk 7999");
    victim.shell("setsid -f sh -c 'sleep 60 | nc " + peer.address() + " 7999' >/dev/null 2>&1");
    Await.until(Duration.ofSeconds(30), "a connection", () -> !connections(peer, victim).isEmpty());

    lab.kill(List.of(victim.name()));

    assertEquals(1, connections(peer, victim).lines().count());
    lab.boot(victim.name(), BrickDiskState.ATTACHED);
  }

  @Test
  void detachesOnlyLoopDevicesOfKilledNode(RealLab lab) {
    RealNode victim = lab.node("pi1");
    RealNode peer = lab.node("pi2");
    String attach = "truncate -s 1M /tmp/%1$s.img && losetup --find --show /tmp/%1$s.img";
    String lost = victim.shell(attach.formatted("lost"));
    String kept = peer.shell(attach.formatted("kept"));

    lab.kill(List.of(victim.name()));

    assertFalse(backingFile(lost).endsWith("/lost.img"), backingFile(lost));
    assertEquals("/tmp/kept.img", backingFile(kept));
    peer.output("losetup", "--detach", kept);
    lab.boot(victim.name(), BrickDiskState.ATTACHED);
  }

  private static String backingFile(String device) {
    Path file = Path.of(device.replace("/dev/", "/sys/block/"), "loop", "backing_file");
    return HostFiles.readOrEmpty(file).strip();
  }

  private static String connections(RealNode node, RealNode from) {
    return node.output("ss", "-Htn", "state", "established", "src", ":7999", "dst", from.address());
  }

  private static void writeFiles(RealLab lab) {
    Parallel.forEach(lab.nodes(), node -> node.command(script(WRITE_FILES)).runChecked());
  }

  private static List<String> sizes(RealNode node, String file) {
    String script = "for place in \"$@\"; do stat -c %s $place/" + file + " || echo 0; done";
    return node.command(script(script)).output().lines().toList();
  }

  private static List<String> script(String text) {
    return Stream.concat(Stream.of("sh", "-c", text, "script"), DIRECTORIES.stream()).toList();
  }

  private static List<NodeName> names(RealLab lab) {
    return lab.nodes().stream().map(RealNode::name).toList();
  }
}
