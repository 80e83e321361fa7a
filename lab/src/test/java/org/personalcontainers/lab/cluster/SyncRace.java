package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.lab.cluster.ScratchVolume.TIMEOUT;

import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Makes a writer on pi1 lose the only current copy of a file, which is on pi2, between a write and
 * its sync. It uses a scratch volume with the options of one of the cluster's volumes.
 */
record SyncRace(RealLab lab, String template) {
  private static final String UNIT = "sync-race";
  private static final String WRITE =
      "echo NEW | dd of=" + ScratchVolume.MOUNT + "/file conv=notrunc,fsync status=none";
  private static final int O_DSYNC = 0x1000;

  /** Prints the flags of the last write of four bytes that the node's brick has received. */
  private static final String FLAGS =
      "sed -n 's/.* flags=\\(.*\\) write_size=4\\b.*/\\1/p' /var/log/glusterfs/bricks/gluster-race.log | tail -1";

  /** Returns whether the file ends in split-brain. */
  boolean run(String mountType) {
    RealNode source = lab.node("pi2");
    try (ScratchVolume volume = new ScratchVolume(lab)) {
      RealNode writer = volume.writer();
      volume.create(template, ScratchVolume.delay("fsync"));
      volume.gluster("heal race disable");
      volume.createFile(mountType);
      markOutdated(0);
      markOutdated(2);
      String port = volume.brickPort(source);

      writer.output("systemd-run", "--collect", "--unit", UNIT, "sh", "-c", WRITE);
      Await.until(
          TIMEOUT,
          "the write to reach all bricks",
          () -> lab.nodes().stream().allMatch(ScratchVolume::hasNewData));
      String closed =
          writer.shell("ss -HKtn state established dst %s:%s".formatted(source.address(), port));
      assertFalse(closed.isBlank(), "ss -K has not closed the writer's connection");
      assertTrue(isWriting(writer), "the sync ended before the connection was closed");
      Await.until(TIMEOUT, "the writer to end", () -> !isWriting(writer));

      return volume.gluster("heal race info split-brain").contains("entries in split-brain: 1");
    }
  }

  /** Returns how many bricks must sync a write before they reply. No connection is lost. */
  long syncingBricks(boolean withOutdatedCopy) {
    try (ScratchVolume volume = new ScratchVolume(lab)) {
      volume.create(template, "debug.trace posix debug.log-file on");
      volume.gluster("heal race disable");
      volume.createFile("fuse.glusterfs");
      if (withOutdatedCopy) {
        markOutdated(2);
      }
      volume.writer().shell(WRITE);
      return lab.nodes().stream()
          .filter(node -> (Integer.parseInt(node.shell(FLAGS), 16) & O_DSYNC) != 0)
          .count();
    }
  }

  /** A missed write is recorded on both other bricks. */
  private void markOutdated(int brick) {
    lab.nodes().stream()
        .filter(node -> !node.equals(lab.nodes().get(brick)))
        .forEach(node -> ScratchVolume.mark(node, "race-client-" + brick));
  }

  private static boolean isWriting(RealNode writer) {
    return writer.run("systemctl", "is-active", UNIT).ok();
  }
}
