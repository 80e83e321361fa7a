package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.cluster.ScratchVolume.BRICK;
import static org.personalcontainers.lab.cluster.ScratchVolume.TIMEOUT;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Makes a writer on pi1 lose the source of a heal, which is on pi2, just after that source was
 * chosen. It uses a scratch volume with the options of one of the cluster's volumes.
 */
record HealRace(RealLab lab, String template) {
  /** The reason for the heal. */
  enum Mode {
    /** A write on pi2 was interrupted. */
    DIRTY,
    /** pi3 has missed a write. */
    PENDING
  }

  /** Returns which of pi1 and pi3 have the acknowledged write after the heal. */
  List<String> run(Mode mode) {
    RealNode source = lab.node("pi2");
    try (ScratchVolume volume = new ScratchVolume(lab)) {
      // A heal truncates its sinks under its first lock. A write queues behind that delayed call.
      volume.create(template, ScratchVolume.delay("ftruncate"));
      String gfid = volume.createFile("glusterfs", 16 << 20);
      Await.until(TIMEOUT, "the file to be closed", () -> !isOpenOnSink(gfid));
      if (mode == Mode.DIRTY) {
        ScratchVolume.mark(source, "dirty");
      } else {
        Stream.of(volume.writer(), source)
            .forEach(node -> ScratchVolume.mark(node, "race-client-2"));
      }
      // Only the daemon on pi2 finds the file, and it prefers its own brick as the source.
      source.output("touch", BRICK + "/.glusterfs/indices/xattrop/" + gfid);
      String port = volume.brickPort(source);
      volume.gluster("heal race");
      Await.until(TIMEOUT, "the heal to start", () -> isOpenOnSink(gfid));
      try {
        writeWithout(volume.writer(), source, port);
        Await.until(TIMEOUT, "the heal to end", () -> !isOpenOnSink(gfid));
        return Stream.of("pi1", "pi3")
            .filter(name -> ScratchVolume.hasNewData(lab.node(name)))
            .toList();
      } finally {
        volume.writer().run("nft", "delete", "table", "inet", "race");
      }
    }
  }

  private static void writeWithout(RealNode writer, RealNode source, String port) {
    long start = System.nanoTime();
    writer.shell(
        """
        set -e
        nft 'table inet race { chain output { type filter hook output priority -10;
          ip daddr %s tcp dport %s reject with tcp reset; }; }'
        echo NEW | dd of=%s/file bs=1M seek=15 conv=notrunc,fsync status=none
        """
            .formatted(source.address(), port, ScratchVolume.MOUNT));
    assertTrue(
        System.nanoTime() - start > ScratchVolume.DELAY.toNanos() / 3,
        "the write did not wait for the heal");
  }

  private boolean isOpenOnSink(String gfid) {
    String files = "ls -l /proc/$(cat /run/gluster/vols/race/pi3-*.pid)/fd; true";
    String open = lab.node("pi3").shell(files);
    return open.contains(gfid) || open.contains(BRICK + "/file");
  }
}
